using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Cli.Searching;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Searching;

/// <summary>From messages on a test's clock to what people read.</summary>
public sealed class ProposalTextTests
{
    private readonly TestClock _clock = new();
    private readonly CollectedSensors _heard;

    public ProposalTextTests() => _heard = new("flameedge", ["#"], "gw", _clock);

    [Fact]
    public void A_camera_is_named_with_its_dataset_until_a_person_has_added_one()
    {
        _heard.Add(new TopicMessage("frigate/bay/person/snapshot", (byte[])[0xFF, 0xD8, 0xFF, 0xE0]));

        var first = _heard.Propose(null);
        var dataset = Assert.Single(first.Notes);
        var second = _heard.Propose(
            new JsonObject { ["telemetry"] = new JsonArray(JsonNode.Parse(dataset[dataset.IndexOf('{', StringComparison.Ordinal)..])) }
        );

        Assert.Equal([("frigate/bay/person/snapshot", "pictures")], first.LeftOut);
        Assert.Equal(0, first.Datasets.Count + second.Datasets.Count + second.Notes.Count + second.LeftOut.Count);
    }

    [Fact]
    public void The_screen_has_a_line_for_each_dataset_and_one_for_what_is_left_out()
    {
        for (var step = 0; step < 60; step++)
        {
            _clock.Advance(TimeSpan.FromSeconds(0.5));
            Array.ForEach(["1", "2"], number => Send($"f/cnc-{number}", $"{{'rpm':{step % 7},'vib':1,'parts':{step}}}"));
            foreach (var plug in step % 10 == 0 ? new[] { "Fridge plug", "Kettle plug", "Washer plug" } : [])
            {
                Send($"zigbee2mqtt/{plug}", "{'power':80,'energy':1.5,'linkquality':70}");
            }
        }

        Send("zigbee2mqtt/Hall light", "{'state':'ON','brightness':3}");

        Assert.Equal(
            """
            Listened for 30 s: 6 topics, 5 devices.

              dataset   devices                  every   values
              plugs     Fridge plug and 2 more   5 s     power
              cnc       cnc-1, cnc-2             0.5 s   rpm, vib

            Left out: energy, parts (counters); linkquality (radio); zigbee2mqtt/Hall light (measures nothing).

            """,
            Screen(_heard.Propose(settings: null))
        );
    }

    [Fact]
    public void Marks_that_a_terminal_obeys_are_not_printed_and_keep_their_meaning_in_the_settings()
    {
        Send("a/b\u202e", "{'x\u202e😀':1,'y\\u001b[2J':2}");
        var proposal = _heard.Propose(settings: null);
        using var settings = new StringWriter();

        ProposalText.WriteSettings(proposal, settings);

        Assert.DoesNotContain($"{Screen(proposal)}{settings}", static letter => letter is '\u202e' or '\u001b');
        Assert.Equal("x\u202e😀", $"{JsonNode.Parse(settings.ToString())?["telemetry"]?[0]?["fields"]?[0]}");
    }

    [Fact]
    public void A_sender_that_comes_late_is_proposed_when_its_rate_is_known()
    {
        _clock.Advance(TimeSpan.FromMinutes(5));
        var settings = _heard.Propose(settings: null).ToSettings();
        List<int> counts = [];
        for (var second = 0; second <= 10; second++)
        {
            Send("f/saw-1", "{'heat':1}");
            counts.Add(_heard.Propose(settings).Datasets.Count);
            _clock.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal(10, counts.IndexOf(1));
        Assert.Equal(4, (int?)Assert.Single(_heard.Propose(settings).Datasets).Telemetry["window"]?["samples"]);
    }

    [Fact]
    public void Only_as_many_monitors_name_a_model_as_an_agent_can_use()
    {
        Enumerable.Range(0, 9).ToList().ForEach(kind => Send($"kind{kind}/a", $"{{'heat{kind}':1}}"));
        var settings = JsonNode.Parse("""{ "monitors": [{ "dataset": "old", "model": "old" }] }""")?.AsObject();

        var proposal = _heard.Propose(settings);

        Assert.Equal((9, 7), (proposal.Datasets.Count, proposal.Datasets.Count(static dataset => dataset.Monitor.ContainsKey("model"))));
        Assert.Contains("at most 8 jobs", Assert.Single(proposal.Notes), StringComparison.Ordinal);
    }

    [Fact]
    public void Rules_and_notes_that_are_not_printed_are_counted()
    {
        for (var at = 0; at < 12; at++)
        {
            Send($"homeassistant/binary_sensor/{at}/config", $"{{'stat_t':'io/box{at}/in3','dev_cla':'smoke'}}");
            Send($"homeassistant/binary_sensor/{at}-b/config", $"{{'stat_t':'io/box{at}/in4','dev_cla':'gas','val_tpl':'?'}}");
            Send($"io/box{at}/in3", "OFF");
        }

        var screen = Screen(_heard.ProposeAll());
        _heard.ListsAllDoubts = true;

        Assert.Contains("has 4 more rules for single devices; see 'devices'", screen, StringComparison.Ordinal);
        Assert.Contains("There are 4 more such notes; flame-edge watch --list prints all.", screen, StringComparison.Ordinal);
        Assert.Equal(12, _heard.ProposeAll().Notes.Count(static note => note.Contains("not understood", StringComparison.Ordinal)));
    }

    private static string Screen(Proposal proposal)
    {
        using var output = new StringWriter();
        ProposalText.Write(proposal, TimeSpan.FromSeconds(30), output);
        return output.ToString();
    }

    private void Send(string topic, string json) => _heard.Add(new TopicMessage(topic, Encoding.UTF8.GetBytes(json.Replace('\'', '"'))));
}
