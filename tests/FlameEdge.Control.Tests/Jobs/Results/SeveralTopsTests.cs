using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Life;
using static FlameEdge.Tests.Control.Jobs.RepeatingJob;

namespace FlameEdge.Tests.Control.Jobs.Results;

/// <summary>Jobs with several top workers: unconnected groups, and rings.</summary>
public sealed class SeveralTopsTests
{
    private const string Groups = """
        {"job":"demo","datasets":[{"name":"d-0"},{"name":"d-1"}],"rounds":{"count":5},"topology":{
          "roles":[{"name":"trainer","isDataConsumer":true,"datasets":{"west":["d-0"],"east":["d-1"]}},{"name":"aggregator"}],
          "channels":[{"name":"param","pair":["trainer","aggregator"],"groupBy":["west","east"]}]}}
        """;

    private const string Flat = """
        {"job":"demo","datasets":[{"name":"d-0"},{"name":"d-1"}],"rounds":{"count":5},"topology":{
          "roles":[{"name":"trainer","isDataConsumer":true},{"name":"aggregator"}],
          "channels":[{"name":"param","pair":["trainer","aggregator"]}]}}
        """;

    private const string Ring = """
        {"job":"demo","datasets":[{"name":"d-0"},{"name":"d-1"}],"rounds":{"count":5,"quorum":1},"topology":{
          "roles":[{"name":"trainer","isDataConsumer":true}],"channels":[{"name":"ring","pair":["trainer","trainer"]}]}}
        """;

    private readonly ScriptedFleet _fleet = new ScriptedFleet().Up(Birth("a", "d-0")).Up(Birth("b", "d-1"));

    private JobLife Life => _fleet.Core.Lives["demo"];

    [Fact]
    public void Each_monitor_gets_the_model_of_its_group_or_a_refusal()
    {
        Start(Groups);
        _fleet.Up(Birth("labelled") with { Labels = new Dictionary<string, string> { ["hall"] = "east" } }).Up(Birth("outside"));
        End("a", 1, accuracy: 0.7);
        Assert.Equal(JobPhase.Running, _fleet.Status().State);
        End("b", 2, accuracy: 0.8);
        _fleet.Last.Models.ForEach(order => _fleet.Core.Models.Made(order, new(Hash(order.Checkpoint == Hash(1) ? 11 : 12))));
        _fleet.Review().Restart();

        Assert.Equal(
            [$"east {Name(12)} 0.8", $"west {Name(11)} 0.7"],
            _fleet.Status().Versions!.Select(static one => $"{one.Group} {one.Name} {one.Accuracy}").Order()
        );
        string[] agents = ["a", "b", "labelled", "outside"];
        Assert.Equal([Hash(11), Hash(12), Hash(12), null], agents.Select(agent => _fleet.TaskOf(agent)?.Models?["demo"]));
        Assert.Contains("is in none", _fleet.TaskOf("outside")?.RefusedModels?["demo"], StringComparison.Ordinal);
    }

    [Fact]
    public void Back_at_one_model_a_monitor_keeps_that_of_its_group_until_the_new_version_replaces_it()
    {
        Learn(Flat, 1);
        Learn(Groups, 2);
        Assert.Equal((Hash(12), Hash(13)), (OfferTo("a"), OfferTo("b")));

        Start(Flat.Replace("\"rounds\"", "\"fleet\":{\"canary\":1},\"rounds\"", StringComparison.Ordinal));
        EndAll(4);
        Assert.Equal((Hash(12), Hash(13)), (OfferTo("a"), OfferTo("b")));

        MakePredictors();
        Assert.Equal((Hash(14), Hash(13)), (OfferTo("a"), OfferTo("b")));
        Assert.Equal(Hash(12), _fleet.TaskOf("a")?.CurrentModels?["demo"]);
    }

    [Fact]
    public void A_fast_group_does_not_displace_the_checkpoint_of_a_slow_one()
    {
        Start(Groups);
        Life.Keep(new(TopOf("a"), Hash(1), 1, "a"));
        Enumerable.Range(2, 3).ToList().ForEach(round => Life.Keep(new(TopOf("b"), Hash(round), round, "b")));

        _fleet.Report("a", WorkPhase.Failed);
        _fleet.Review().Pass(120);

        Assert.Equal(Hash(1), _fleet.TaskOf("a")?.Jobs[0].Checkpoints?[TopOf("a")]);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_ring_completes_without_a_member_that_has_missed_the_last_round(bool isLost)
    {
        Start(Ring);
        if (isLost)
        {
            _fleet.Lose("b");
        }

        End("a", 1, accuracy: 0.7);
        Assert.Equal(isLost ? JobPhase.Completed : JobPhase.Running, _fleet.Status().State);
        _fleet.Pass(30);

        Assert.Equal((JobPhase.Completed, Name(1)), (_fleet.Status().State, Assert.Single(_fleet.Status().Versions!).Name));
        Assert.False(Life.Wants(new("trainer_1", Hash(2), 1, "another run"), "b"));
    }

    private static AgentBirth Birth(string agent, params string[] datasets) =>
        ScriptedFleet.Birth(agent, datasets) with
        {
            Uses = ["demo"],
            Programs = ["trainer", "aggregator", "ring-trainer"],
        };

    private string TopOf(string agent) => _fleet.WorkersOf(agent)[0];

    private void Start(string job)
    {
        _fleet.Wish("demo", job);
        _fleet.Review().Report("a", WorkPhase.Running);
        _fleet.Report("b", WorkPhase.Running);
        _fleet.Review();
    }

    private string? OfferTo(string agent) => _fleet.TaskOf(agent)?.Models?["demo"];

    private void Learn(string job, int checkpoint)
    {
        Start(job);
        EndAll(checkpoint);
        MakePredictors();
    }

    private void EndAll(int checkpoint)
    {
        foreach (var agent in (string[])["a", "b"])
        {
            if (TopOf(agent).StartsWith("aggregator", StringComparison.Ordinal))
            {
                End(agent, checkpoint++, accuracy: 0.7);
            }
            else
            {
                _fleet.Report(agent, WorkPhase.Done, round: 5);
                _fleet.Review();
            }
        }
    }

    // The predictor of the checkpoint n is n + 10.
    private void MakePredictors()
    {
        foreach (var order in _fleet.Last.Models)
        {
            _fleet.Core.Models.Made(order, new(Hash(10 + Enumerable.Range(1, 9).First(number => Hash(number) == order.Checkpoint))));
        }

        _fleet.Review();
    }

    private void End(string agent, int checkpoint, double accuracy)
    {
        Life.Keep(new(TopOf(agent), Hash(checkpoint), 5, agent));
        _fleet.Report(agent, WorkPhase.Done, round: 5);
        _fleet.PostOfJob("demo", agent, BulletinKind.State, $$"""{"state":"completed","round":5,"accuracy":{{accuracy}}}""");
        _fleet.Review();
    }
}
