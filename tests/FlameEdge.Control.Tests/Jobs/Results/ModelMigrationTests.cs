using System.Text;
using System.Text.Json.Nodes;
using static FlameEdge.Tests.Control.Jobs.RepeatingJob;

namespace FlameEdge.Tests.Control.Jobs.Results;

/// <summary>Records of controllers up to 3bb77835. In their keys, '#7' stands for the hash of that number.</summary>
public sealed class ModelMigrationTests
{
    private const string Trial = "'trial':{'checkpoint':'#3','model':'#13','isMade':true,'since':'2026-01-01T00:00:00Z','agents':['user']}";
    private const string Accepted = "'accepted':[{'checkpoint':'#2','model':'#12','accuracy':0.8},{'checkpoint':'#1','model':'#11'}]";
    private static readonly string[] s_newKeys = ["results", "serial", "run", "start", "versionLists", "isUsedLive"];

    [Theory]
    [InlineData("'models':[]", "13 Current", 13)]
    [InlineData("'models':['#13','#12'],'pinnedModels':['#10'],'modelFrom':'#3'", "13 Current, 12 Accepted, 10 Accepted", 13)]
    [InlineData("'models':['#12'],'leftModels':['#13'],'modelFrom':'#3'", "13 Withdrawn, 12 Current", 12)]
    [InlineData($"'models':['#12','#11'],'runs':{{'count':3,'last':'#3',{Trial},{Accepted}}}", "13 Trial, 12 Current, 11 Accepted", 13)]
    [InlineData($"'models':['#12','#11'],'runs':{{'last':'#3','refused':'worse',{Accepted}}}", "13 Refused, 12 Current, 11 Accepted", 12)]
    [InlineData("'runs':{'last':'#3','accepted':[{'checkpoint':'#2'}]}", "13 Withdrawn, 12 Current", 12)]
    public void A_completed_job_keeps_each_model_and_its_monitors_keep_theirs(string keys, string versions, int offered)
    {
        var job = new RepeatingJob("{}", "user");
        job.Complete(3);

        Open(job, $"'checkpoints':[{{'worker':'aggregator_0','hash':'#3','round':5,'run':'run'}}],{keys}");

        Assert.Equal((versions, Hash(offered)), (job.Versions, job.Offered("user")[0]));
    }

    [Theory]
    [InlineData("'models':[]", "12 Current")]
    [InlineData("'models':['#12','#11']", "12 Current, 11 Accepted")]
    [InlineData("'models':['#11']", "12 Unfinished, 11 Current")]
    public void A_run_without_a_model_keeps_the_earlier_one_with_its_files(string models, string versions)
    {
        var job = new RepeatingJob("{}", "user");

        Open(job, $"{models},'earlier':{{'document':'#8','checkpoint':'#2'}},'earlierFiles':['#9']");

        Assert.Equal((versions, Hash(8), Hash(2)), (job.Versions, job.Summary.Earlier?.Document, job.Summary.Earlier?.Checkpoint));
        Assert.Contains(Hash(9), job.Fleet.Core.Used());
    }

    // The predictor of checkpoint 3 is 13.
    private static void Open(RepeatingJob job, string keys)
    {
        job.Fleet.Restart(change: stored => AsFormer(stored, keys));
        for (var turn = 0; turn < 5 && job.Fleet.Last.Models is [var order]; turn++)
        {
            job.Make(10 + Convert.ToInt32(order.Checkpoint[..8], 16));
        }

        job.Fleet.Restart();
    }

    private static byte[] AsFormer(byte[] stored, string keys)
    {
        var record = JsonNode.Parse(stored)!.AsObject();
        s_newKeys.ToList().ForEach(key => record.Remove(key));
        var parts = $",{keys}".Split('\'').Select(static part => part is ['#', .. var number] ? Hash(int.Parse(number)) : part);
        return Encoding.UTF8.GetBytes($"{record.ToJsonString()[..^1]}{string.Join('"', parts)}}}");
    }
}
