using System.Text;
using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Slices;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Agreement;
using FlameEdge.Tests.Control.Jobs;
using FlameEdge.Topology;
using AgentText = FlameEdge.Agent.JobText;

namespace FlameEdge.Tests.Control.Slices;

/// <summary>What the controller puts into each agent's slice, and what the agent reads from it.</summary>
public sealed class JobSliceTests
{
    private const string TwoEntries =
        "'datasets':[{'name':'even','onBoard':'rows'},"
        + "{'name':'odd','onBoard':'rows-*','holdOut':'10%','standardize':{'mean':[1,2],'deviation':[3,4]}}]";

    private const string WithFiles =
        "'evaluation':'test','datasets':[{'name':'all','onBoard':'rows*','standardize':{'like':'test'}},"
        + "{'name':'test','path':'test.csv','label':'state'}]";

    [Theory]
    [InlineData("flat", "'rounds':{'quorum':7}")]
    [InlineData("flat", "'predict':'number'")]
    [InlineData("flat", "'privacy':{'kind':'server','clip':1,'noise':1}")]
    [InlineData("flat", WithFiles)]
    [InlineData("flat", "'fleet':{'repeat':'1h'}")]
    [InlineData("flat", TwoEntries + ",'model':{'kind':'trees'}")]
    [InlineData("two tiers", TwoEntries)]
    [InlineData("three tiers", "'model':{'kind':'softmax','input':[2],'classes':2}")]
    [InlineData("listed groups", "")]
    [InlineData("replicas", "")]
    [InlineData("hybrid", "")]
    [InlineData("asynchronous", "'rounds':{}")]
    [InlineData("coordinator", "")]
    [InlineData("side by side", "")]
    public void Each_worker_reads_the_same_from_its_slice_as_from_the_whole(string topology, string changes)
    {
        var fleet = Running(8, SlicedJobs.Text(topology, changes));
        var document = fleet.Documents.Values.Single();
        var whole = AgentText.Read(document, "/data", new());

        Assert.All(whole.Workers, worker =>
        {
            var (slice, names) = Read(SliceOf(fleet, worker.RunsOn.Value));
            Assert.Equal(FactsOf(whole, worker.Id), FactsOf(slice, worker.Id));
            var dataset = worker.Dataset?.Value ?? "";
            Assert.Equal(document.OnBoard?.GetValueOrDefault(dataset), names.GetValueOrDefault(dataset));
        });
    }

    [Theory]
    [InlineData("['rows-1','rows-3','rows-5']", "")]
    [InlineData("{'x':['rows-1'],'y':['rows-3','rows-5']}", ",'groupBy':['x','y']")]
    [InlineData("{'x':['rows-1','rows-5'],'y':'rows-3'}", ",'groupBy':['x','y']")]
    public void A_role_may_name_its_datasets(string datasets, string groups)
    {
        var changes =
            $"'datasets':['rows-1','rows-3','rows-5'],'topology':{{'roles':[{{'name':'trainer','isDataConsumer':true,"
            + $"'datasets':{datasets}}},{{'name':'middle'}},{{'name':'top'}}],"
            + $"'channels':[{{'name':'leaves','pair':['trainer','middle']{groups}}},{{'name':'trunk','pair':['middle','top']}}]}}";

        Each_worker_reads_the_same_from_its_slice_as_from_the_whole("flat", changes);
    }

    [Fact]
    public void A_trainer_knows_its_aggregator_the_top_and_the_first_trainer_in_a_fleet_of_any_size()
    {
        var small = Running(12, SlicedJobs.Text("two tiers"));
        var large = Running(200, SlicedJobs.Text("two tiers"));
        var agent = Enumerable.Range(4, 4).Select(SlicedJobs.Agent).First(name => small.WorkersOf(name).Count == 1);
        var own = small.WorkersOf(agent)[^1];

        var known = Read(SliceOf(small, agent)).Plan.Workers.Select(worker => worker.Id.Value);

        Assert.Equal(["middle_1", "top_0", "trainer_0", own], known);
        Assert.InRange(Enumerable.Range(0, 200).Sum(device => SliceOf(large, SlicedJobs.Agent(device)).Length), 0, 200 * 1500);
    }

    [Fact]
    public void A_device_that_joins_changes_only_the_slices_of_its_aggregator_and_the_top()
    {
        var fleet = Running(11, SlicedJobs.Text("two tiers"));
        var before = Documents(fleet, 11);

        fleet.Up(Birth(11)).Review();

        var above = before.Keys.Where(agent => fleet.WorkersOf(agent).Any(worker => worker is "middle_2" or "top_0"));
        Assert.Equal(above, Documents(fleet, 11).Where(now => before[now.Key] != now.Value).Select(now => now.Key));
        Assert.Contains(Read(SliceOf(fleet, SlicedJobs.Hub)).Plan.Workers, worker => worker.RunsOn.Value == SlicedJobs.Agent(11));
    }

    [Fact]
    public void A_controller_that_restarts_serves_the_same_slices()
    {
        var fleet = Running(8, SlicedJobs.Text("three tiers"));
        var before = Documents(fleet, 8);

        fleet.Restart();

        Assert.Equal(before, Documents(fleet, 8));
        Assert.All(before, slice => Assert.Equal(slice.Value, ContentExchange.HashOf(fleet.Last.Slices["demo"]!.Find(slice.Value))));
    }

    [Fact]
    public void An_agent_gets_a_slice_only_while_its_version_can_read_one()
    {
        var fleet = Running(3, SlicedJobs.Text("flat"));
        var whole = fleet.Documents.Keys.Single();
        var agent = SlicedJobs.Agent(1);
        var before = Documents(fleet, 3);

        fleet.Up(Birth(1) with { Supports = [] }).Review();
        Assert.Equal([agent], Documents(fleet, 3).Where(now => now.Value == whole).Select(now => now.Key));

        fleet.Up(Birth(1)).Review();
        Assert.Equal(before, Documents(fleet, 3));
    }

    [Theory]
    [InlineData("ring")]
    [InlineData("canoe")]
    [InlineData("own program")]
    public void Jobs_whose_workers_may_read_all_get_the_whole_document(string topology)
    {
        var fleet = Running(4, SlicedJobs.Text(topology));

        Assert.Equal(fleet.Documents.Keys.Single(), fleet.TaskOf(SlicedJobs.Agent(3))!.Jobs[0].Document);
    }

    [Theory]
    [InlineData("\"parts\":", "\"other\":")]
    [InlineData("\"parts\":", "\"quorum\":0,\"parts\":")]
    [InlineData("\"parts\":[", "\"parts\":[null,")]
    [InlineData(",\"zz-hub\"]", "]")]
    [InlineData(",\"zz-hub\"]", ",null]")]
    [InlineData(",\"rows-1\"]", "]")]
    [InlineData(",\"rows-1\"]", ",\"../rows\"]")]
    [InlineData("\"like\":\"rows\"", "\"like\":\"other\"")]
    [InlineData("\"trainer_1\"", "\"trainer_0\"")]
    public void A_malformed_slice_is_refused(string right, string wrong)
    {
        var text = Encoding.UTF8.GetString(SliceOf(Running(2, SlicedJobs.Text("flat")), SlicedJobs.Hub));

        Assert.Throws<TopologyException>(() => Read(Encoding.UTF8.GetBytes(text.Replace(right, wrong, StringComparison.Ordinal))));
    }

    private static AgentBirth Birth(int device) =>
        Birth(SlicedJobs.Agent(device)) with
        {
            Datasets = [SlicedJobs.Dataset(device)],
            DatasetCount = 1,
        };

    private static AgentBirth Birth(string agent)
    {
        var birth = ScriptedFleet.Birth(agent);
        return birth with { Programs = [.. Programs.BuiltIn, "mine"], Supports = [.. birth.Supports, JobSlices.Support] };
    }

    private static ScriptedFleet Running(int devices, string job)
    {
        var fleet = new ScriptedFleet().Up(Birth(SlicedJobs.Hub) with { Labels = new Dictionary<string, string> { ["hub"] = "yes" } });
        foreach (var device in Enumerable.Range(0, devices))
        {
            fleet.Up(Birth(device));
        }

        fleet.Wish("demo", job);
        Assert.True(fleet.Review().Documents.Count == 1, fleet.Status().Reason);
        return fleet;
    }

    private static Dictionary<string, string> Documents(ScriptedFleet fleet, int devices) =>
        Enumerable
            .Range(0, devices)
            .Select(SlicedJobs.Agent)
            .Append(SlicedJobs.Hub)
            .ToDictionary(agent => agent, agent => fleet.TaskOf(agent)!.Jobs[0].Document, StringComparer.Ordinal);

    private static byte[] SliceOf(ScriptedFleet fleet, string agent) =>
        Assert.IsType<byte[]>(fleet.Core.Lives["demo"].Tasks.Slices?.Find(fleet.TaskOf(agent)!.Jobs[0].Document));

    private static (JobPlan Plan, IReadOnlyDictionary<string, string> Names) Read(byte[] json)
    {
        var slice = JobSlice.In(json)!;
        var document = slice.AddTo(FleetJson.Read(json, FleetJson.Default.JobDocument)!);
        return (AgentText.Read(document, "/data", new(), slice), document.OnBoard!);
    }

    // All that the built-in programs read of workers and datasets.
    private static string[] FactsOf(JobPlan plan, WorkerId id)
    {
        var job = plan.Job;
        var worker = plan.Find(id)!;
        var channels = job.Graph.Channels.Where(channel => worker.Groups.ContainsKey(channel.Name)).ToList();
        var below = plan.Experiment(worker);
        var scale = plan.Workers.FirstOrDefault(one => one.Dataset is { } dataset && CommonScale.HasFigures(job.Datasets[dataset]));
        return
        [
            $"{job.Rounds} {job.Model?.Classes} {job.Evaluation}",
            $"{DataOpenness.MayBeOpen(plan)} {job.Datasets.Values.Any(one => one.HoldOut > 0)}",
            .. job.Graph.Channels.Select(channel => $"{channel.Name} {channel.DownCodec}"),
            .. new[] { worker, plan.Top, scale }.OfType<WorkerPlan>().Select(TextOf),
            .. channels.SelectMany(channel => MembersOf(channel, channel.OtherThan(worker.Role))),
            .. channels
                .Where(channel => channel.Has(worker.Role, FunctionTags.Distribute))
                .SelectMany(channel => MembersOf(channel, worker.Role)),
            .. plan.Workers.Where(one => plan.IsTop(worker) || below.Contains(one.Id)).Select(TextOf),
        ];

        IEnumerable<string> MembersOf(ChannelSpec channel, RoleName role) =>
            plan.Members(channel.Name, worker.Groups[channel.Name], role).Select(TextOf);

        string TextOf(WorkerPlan one) =>
            $"{one.Id} {one.Agent} {string.Concat(one.Groups)} {(one.Dataset is { } dataset ? SettingsOf(job.Datasets[dataset]) : "")}";
    }

    private static string SettingsOf(DatasetSpec dataset) =>
        $"{dataset.Id} {dataset.HoldOut} {dataset.PredictsNumbers} {dataset.ModelInputs} {dataset.Standardize.Kind} "
        + string.Join(' ', dataset.Standardize.Mean.Concat(dataset.Standardize.Deviation));
}
