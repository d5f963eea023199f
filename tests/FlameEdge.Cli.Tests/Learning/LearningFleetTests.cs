using FlameEdge.Channels.Presence;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Tests.Learning;

/// <summary>Gateways that were not set up by <c>watch</c>.</summary>
public sealed class LearningFleetTests
{
    [Fact]
    public void A_gateway_without_classes_is_named_and_not_waited_for()
    {
        var fleet = new LearningFleet([Gateway("gw-1"), Gateway("gw-2"), Gateway("gw-3", hasClasses: false)], "cnc");

        fleet.Require();

        Assert.Equal(2, fleet.SiteCount);
        Assert.StartsWith("gw-3 cannot learn 'cnc' yet.", fleet.LeftOut, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, "cnc", "gw-1, gw-2 cannot learn 'cnc' yet")]
    [InlineData(true, "presses", "no monitor has the model 'cnc'")]
    public void A_job_that_could_raise_no_alarm_is_refused(bool hasClasses, string model, string why)
    {
        var fleet = new LearningFleet([Gateway("gw-1", hasClasses, model), Gateway("gw-2", hasClasses, model)], "cnc");

        Assert.StartsWith(why, Assert.Throws<TopologyException>(() => fleet.Require()).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("images", false)]
    [InlineData("wav", true)]
    public void Pictures_and_clips_get_the_trees_of_run_once_a_day_and_no_live_job(string format, bool stopsEarly)
    {
        var fleet = new LearningFleet([Gateway("gw-1", format: format)], "cnc");

        var job = JobParcel.OfText(fleet.JobOf(isShared: true), "cnc.yaml").Text;

        Assert.Equal(
            ("trees", "24h"),
            ($"{job.GetProperty("model").GetProperty("kind")}", $"{job.GetProperty("fleet").GetProperty("repeat")}")
        );
        Assert.Equal(stopsEarly, job.TryGetProperty("rounds", out _));
        Assert.EndsWith(
            "learn cnc --shared",
            Assert.Throws<TopologyException>(() => fleet.JobOf(isShared: false)).Message,
            StringComparison.Ordinal
        );

        // The manual gives 36 kB for an update of two classes, and a run has 200 rounds.
        Assert.Equal(200 * 36e3, fleet.BytesOfRun, tolerance: 200 * 500);
    }

    private static AgentReading Gateway(string name, bool hasClasses = true, string model = "cnc", string? format = null)
    {
        TelemetryFigures figures = new()
        {
            Messages = 1,
            Format = format,
            Rows = new Dictionary<string, int>(),
            Dropped = new Dictionary<string, long>(),
        };
        AgentBirth birth = new()
        {
            Agent = name,
            Incarnation = 1,
            Version = "test",
            Hardware = new()
            {
                Architecture = "x64",
                Cores = 1,
                MemoryBytes = 1,
                FreeStorageBytes = 1,
            },
            Limits = new(),
            Telemetry = new Dictionary<string, TelemetryFigures> { ["cnc"] = figures },
            Unlabelled = hasClasses ? ["cnc"] : null,
            Uses = [model],
        };
        return new(birth, null, new AliveNote("session", 1, AliveNote.Online));
    }
}
