using System.Text;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>A job that repeats on a scripted fleet: agent <c>a</c> does its work, whatever others there are may use its models.</summary>
internal sealed class RepeatingJob
{
    public const double Day = 86400;

    public RepeatingJob(string fleet = """{"lease":"10s","repeat":"1d"}""", params string[] users)
    {
        Fleet = new ScriptedFleet().Up(ScriptedFleet.Birth("a", "d-0", "d-1"));
        foreach (var user in users)
        {
            Fleet.Up(ScriptedFleet.Birth(user) with { Programs = [], Uses = ["demo"] });
        }

        Fleet.Wish("demo", ScriptedFleet.Job(fleet: fleet));
        Fleet.Review();
    }

    public ScriptedFleet Fleet { get; }

    public JobStatus Status => Fleet.Status();

    public JobSummary Summary =>
        FleetJson.Read(
            Fleet.Board[BulletinTopic.OfJob(new("demo"), new(Fleet.Options.Name), BulletinKind.Spec)],
            FleetJson.Default.JobSummary
        )!; // not null: it is the controller's

    /// <summary>The versions in the job's state, such as <c>12 Current, 11 Accepted</c>.</summary>
    public string Versions =>
        string.Join(", ", (Status.Versions ?? []).Select(static one => $"{Convert.ToInt32(one.Name[^8..], 16)} {one.State}"));

    /// <summary>What the agents were given for the present run.</summary>
    public JobDocument Document => Fleet.Documents[Fleet.TaskOf("a")!.Jobs[0].Document];

    /// <summary>A text that can be a SHA-256.</summary>
    public static string Hash(int number) => $"{number:x8}{new string('0', 56)}";

    /// <summary>The present run ends well.</summary>
    public void Complete(int checkpoint, double accuracy = 0.9) =>
        End(Hash(checkpoint), $$"""{"state":"completed","round":5,"rounds":5,"accuracy":{{accuracy}},"evaluationRows":100}""");

    /// <summary>The present run ends with a model that gives a measured value.</summary>
    public void Complete(int checkpoint, double error, double errorOfMean) =>
        End(
            Hash(checkpoint),
            $$"""
            {"state":"completed","round":5,"rounds":5,"evaluationRows":100,
             "numbers":[{"label":"power","unit":"kW","rows":100,"mae":{{error}},"rmse":9,"mean":{"mae":{{errorOfMean}},"rmse":9} }]}
            """
        );

    /// <summary>Sends a job or a request.</summary>
    public void Send(string json)
    {
        Fleet.Wish("demo", json);
        Fleet.Review();
    }

    /// <summary>The present run stores a round, and goes on.</summary>
    public void Learn(int checkpoint)
    {
        Fleet.Report("a", WorkPhase.Running);
        Fleet.Review();
        Fleet.PostOfJob("demo", "a", BulletinKind.Round, """{"round":2,"outcome":"completed"}""");
        Fleet.Core.Lives["demo"].Keep(new("aggregator_0", Hash(checkpoint), 2, "run"));
        Fleet.Review();
    }

    /// <summary>An operator stops the present run, and its workers pause.</summary>
    public void Stop(CheckpointNote? last = null)
    {
        Send("""{"state":"stopped"}""");
        Pause(last);
    }

    /// <summary>The workers pause, and the aggregator names its last checkpoint.</summary>
    public void Pause(CheckpointNote? last = null)
    {
        Fleet.Report("a", WorkPhase.Paused);
        var state = Assert.IsType<AgentState>(Fleet.Core.Fleet.Find("a")?.State);
        state = state with { Work = [.. state.Work.Select(work => work with { Checkpoint = work.Worker == last?.Worker ? last : null })] };
        Fleet.Post("a", BulletinKind.State, FleetJson.Write(state, FleetJson.Default.AgentState));
        Fleet.Review();
    }

    /// <summary>The present run fails.</summary>
    public void Fail(string why) => End(null, $$"""{"state":"failed","reason":"{{why}}"}""");

    /// <summary>The file for live data is made of what the run has learned.</summary>
    public void Make(int model, long bytes = 1000)
    {
        Fleet.Core.Models.Made(Assert.Single(Fleet.Last.Models), new(Hash(model), bytes));
        Fleet.Review();
    }

    /// <summary>An agent reports on its model, as its monitor does.</summary>
    public void Say(string agent, string json, string dataset = "pumps")
    {
        Fleet.Core.Monitors.Take(agent, dataset, Encoding.UTF8.GetBytes(json));
        Fleet.Review();
    }

    /// <summary>Its monitor uses this model, and has compared nothing.</summary>
    public void Use(string agent, int model) => Say(agent, $$"""{"model":"{{Name(model)}}","verdicts":[]}""");

    /// <summary>Its monitor has compared a model on trial.</summary>
    public void Vote(string agent, int model, bool accepts, int used) =>
        Say(agent, $$"""{"model":"{{Name(used)}}","verdicts":[{"model":"{{Name(model)}}","accepts":{{(accepts ? "true" : "false")}}}]}""");

    /// <summary>Its monitor has voted for this model, and uses it.</summary>
    public void Take(string agent, int model) => Vote(agent, model, accepts: true, used: model);

    /// <summary>It has tried this one and keeps another.</summary>
    public void Refuse(string agent, int model, int kept) =>
        Say(
            agent,
            $$"""{"model":"{{Name(kept)}}","verdicts":[{"model":"{{Name(model)}}","accepts":false,"why":"it no longer recognises 'worn'"}]}"""
        );

    /// <summary>The models that these agents are offered.</summary>
    public string?[] Offered(params string[] agents) => [.. agents.Select(agent => Fleet.TaskOf(agent)?.Models?.GetValueOrDefault("demo"))];

    public static string Name(int model) => $"demo@{model:x8}";

    private void End(string? checkpoint, string note)
    {
        Fleet.Report("a", WorkPhase.Running);
        Fleet.Review();
        if (checkpoint is not null)
        {
            Fleet.Core.Lives["demo"].Keep(new CheckpointNote("aggregator_0", checkpoint, 5, "run"));
        }

        Fleet.Report("a", WorkPhase.Done, round: 5);
        Fleet.PostOfJob("demo", "a", BulletinKind.State, note);
        Fleet.Review();
    }
}
