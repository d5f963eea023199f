using CsCheck;
using FlameEdge.Channels;
using FlameEdge.Telemetry.Finding;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Telemetry.Finding;

/// <summary>Large and odd brokers.</summary>
public sealed class SurveyLimitTests
{
    private const string Seed = "0N0XIzNsQ0O2";
    private readonly PlayedSurvey _survey = new();

    [Fact]
    public void Two_thousand_devices_are_one_dataset_and_one_more_topic_is_reported()
    {
        for (var device = 0; device <= 2000; device++)
        {
            _survey.Send($"plant/hall-{device % 10}/press-{device}", "{'heat':1}");
        }

        var datasets = _survey.Propose().Datasets;

        Assert.Equal(2000, Assert.Single(datasets).Devices.Count);
        Assert.Contains("more than 2000 topics", Assert.Single(_survey.Survey.Read().Limits), StringComparison.Ordinal);
    }

    [Theory]
    [Trait("group", "all")]
    [InlineData(256, false, 1, null)]
    [InlineData(2000, false, 1, null)]
    [InlineData(40, true, 32, "an agent has at most 32 datasets")]
    public void What_an_agent_cannot_hold_is_named(int devices, bool haveOwnFields, int datasets, string? why)
    {
        for (var device = 0; device < devices; device++)
        {
            _survey.Send($"plant/press-{device}", $"{{'heat{(haveOwnFields ? device : 0)}':1}}");
        }

        var proposal = _survey.Propose();

        Assert.Equal(datasets, proposal.Datasets.Count);
        var reasons = proposal.LeftOut.Select(static one => one.Why).Concat(proposal.Notes.Select(static note => note.Split('.')[0]));
        Assert.Equal(why, reasons.Distinct().SingleOrDefault());
    }

    [Fact]
    public void A_topic_keeps_its_latest_fifty_messages_and_own_topics_none()
    {
        _survey.Machine("a/b");
        _survey.Machine("fleet-a/live/gw/a/b/state");
        _survey.Machine("flameedge/anything");

        var topic = Assert.Single(_survey.Survey.Read().Topics);

        Assert.Equal((50, 5.5, 30.0), (topic.Messages.Length, topic.Messages[0].Seconds, topic.Messages[^1].Seconds));
    }

    [Fact]
    public void Large_messages_are_kept_within_the_bound_which_is_reported()
    {
        var large = new byte[64 << 10];
        _survey.Survey.Add(new("too/large", new byte[(6 << 20) + 1]), 0);
        for (var message = 0; message < 4000; message++)
        {
            _survey.Survey.Add(new($"cam/{message % 1500}", large), 0);
        }

        var (topics, skipped, limits) = _survey.Survey.Read();

        Assert.Equal(64 << 20, topics.SelectMany(static topic => topic.Messages).Sum(static message => message.Payload.Length));
        Assert.Equal([new("too/large", "larger than 6 MiB")], skipped);
        Assert.Contains("more than 64 MB", Assert.Single(limits), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("group", "all")]
    public void Any_messages_give_settings_that_the_agent_accepts_and_nothing_is_proposed_twice()
    {
        var level = Gen.OneOf<string>("a", "cnc-1", "cnc-2", "temp", "state", "7", "", "Küche 1", "x.y", "fleet");
        var piece = Gen.OneOf<string>(
            "{'x':1}",
            "{'v':2,'t':1767571200}",
            "{'id':",
            "{'name':",
            "{'':",
            "'n'",
            "1.5",
            "7",
            "}",
            "[",
            "]",
            ",",
            ";",
            "\n",
            "m,t=a ",
            "x=1",
            "on",
            "\0",
            "'\\ud800'",
            "null",
            "[{'bn':'a','n':'x','v':1}]",
            "{'a':[1,2],'a.0':{'v':[3]}}"
        );
        Gen.Select(level.Array[1, 4], piece.Array[1, 3])
            .Array[1, 12]
            .Seeded()
            .Sample(
                static messages =>
                {
                    var survey = new PlayedSurvey();
                    foreach (var (second, (levels, pieces)) in messages.Index())
                    {
                        survey.Send(string.Join('/', levels), string.Concat(pieces), second);
                    }

                    FoundDataset[] found = [.. survey.Propose().Datasets];
                    Assert.Empty(survey.Propose(found).Datasets);
                },
                seed: Seed,
                iter: 1000,
                threads: 1
            );
    }

    [Fact]
    [Trait("group", "all")]
    public void Each_machine_that_the_user_names_and_no_other_agent_watches_is_read_exactly_once() =>
        Gen.Select(Gen.Int[0, 2], Gen.Int[0, 3])
            .Array[1, 12]
            .Seeded()
            .Sample(
                static machines =>
                {
                    // The second number decides: 0 is another agent's, 1 is not named, the others are wanted.
                    var all = machines.Select(static (one, at) => (Topic: $"f/hall-{one.Item1}/saw-{at}", Kind: one.Item2)).ToList();
                    var named = all.FindAll(static machine => machine.Kind != 1);
                    var survey = new PlayedSurvey
                    {
                        Filters = named.Count == all.Count ? ["#"] : [.. named.Select(static one => one.Topic)],
                    };
                    named.ForEach(machine => survey.Send(machine.Topic, "{'heat':1}"));
                    named
                        .FindAll(static machine => machine.Kind == 0)
                        .ForEach(machine => survey.Post("gw-1", "saw", machine.Topic.Split('/')[2], LiveKind.State, "{}"));

                    var filters = survey.Propose().Datasets.Select(static dataset => $"{dataset.Telemetry["filter"]}").ToList();

                    Assert.All(all, one =>
                        Assert.Equal(one.Kind > 1 ? 1 : 0, filters.Count(filter => TopicFilter.Matches(filter, one.Topic)))
                    );
                },
                seed: Seed,
                iter: 300,
                threads: 1
            );
}
