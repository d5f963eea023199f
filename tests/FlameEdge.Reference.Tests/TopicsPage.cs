using System.Text.Json.Nodes;
using FlameEdge.Collaborative.Boosting;
using FlameEdge.Live;
using FlameEdge.Live.History;
using FlameEdge.Live.Journal;

namespace FlameEdge.Reference.Tests;

/// <summary>topics.md: every topic, who sends and reads it, and the fields of its messages.</summary>
internal static class TopicsPage
{
    private static readonly Dictionary<string, string> s_historyFields = new(StringComparer.Ordinal)
    {
        ["id"] = "The mark that the command `history` had.",
        ["part"] = "Number of this message, from 1.",
        ["parts"] = "Number of messages.",
        ["values"] = "Names of the values. Only the first message has them.",
        ["usual"] = "Usual range of each value in the device's present mode. Only the first message has them.",
        ["days"] = "For how many days the agent stores hourly figures. Only the first message of a full reply has it.",
        ["hours"] = "With `hourly`: each row holds the means of so many hours from its time on. Only the first message has it.",
        ["rows"] = "Rows of a time and its values; a missing value is `null`. A row that stands for several windows has their means.",
        ["ranges"] = "Sets of usual ranges, each in the form of `usual`.",
        ["periods"] = "`[row, set, mode]`: from this row on, this set of `ranges` and this mode hold. Numbers count from 0.",
        ["extremes"] = "For each row, the lowest and the highest of each value. A reply may lack them if each row is one reading.",
        ["changes"] = "`[time, state, value]` of each change of a state, the oldest first. An unknown value is `null`.",
        ["shown"] = "`[field, name, unit, values]` of each field that has a shown name or a unit.",
        ["states"] = "What the device showed, the oldest first: [objects](#history-states). Only messages after those with rows have them.",
        ["falseAlarms"] = "The false alarms that the device remembers: [objects](#history-false-alarms). They follow the labels.",
        ["labels"] = "The newest 100 times that people have given a class: [objects](#history-labels). They follow the states.",
        ["classes"] = "Classes that an answer can name. Only the last message has them.",
    };

    private static readonly string[][] s_spectrumFields =
    [
        ["`id`, `part`, `parts`", "As in a history. If the agent has no burst of the device, its only message has nothing else."],
        ["`field`, `time`, `rateHz`", "The axis, the time of the burst, and its sample rate."],
        ["`rpm`, `outer`, `inner`", "The speed, and the orders of both races. `null` if unknown."],
        ["`race`", "`outer` or `inner` if the burst has the lines of that race; otherwise `null`."],
        ["`spectrum`", "Up to 256 levels in dB, from 0 Hz to half the rate. Their mean power within a band is that band's power."],
        ["`usual`", "The usual range of each of the 16 bands, in dB. Empty while the device learns."],
        ["`envelope`, `envelopeHz`", "256 heights of the envelope's spectrum as multiples of its floor, from 0 Hz to `envelopeHz`."],
    ];

    // The words of the field `event`; CanoeEvent has one class for all.
    private static readonly (string Event, string Meaning, string Fields)[] s_canoeEvents =
    [
        (
            "drift",
            "The site has noticed a change in its data. Alarms less than 20 batches apart stand only in `events.jsonl`.",
            string.Empty
        ),
        ("request", "The site asks for help.", "`request`, `classes`, `wholeModel`, `relative`, `reason`"),
        ("ranking", "A directory, or the site itself, names sites that can help.", "`request`, `peer`, `helpers`"),
        ("sent", "A site has answered a request.", "`request`, `peer`, `bytes`, `content`, `relative`"),
        ("received", "The answer has arrived.", "`request`, `peer`, `bytes`, `content`, `relative`"),
        (
            "verdict",
            "The site uses a borrowed part, or stops using it. At a live site `Untested` means that the part waits for rows.",
            "`peer`, `classes`, `content`, `source`, `accepted`, `reason`, `gain`, `relative`"
        ),
        ("waiting", "A live site lacks something else than before.", "`reason`"),
        ("known", "A live site has other rows or specialists than before. Its agent's `state` has the same.", "`known`"),
        ("added", "A live site has received classes that people have added at another site.", "`peer`, `classes`"),
        ("recalled", "The site uses a stored part again.", "`classes`, `peer`, `content`"),
        ("retired", "The site no longer needs a part, and stores it.", "`classes`, `peer`, `content`"),
        ("revoked", "A model is no longer trusted.", "`source`, `peer`"),
        ("refused", "Messages of a worker were refused: the 1st, 10th, 100th and so on.", "`peer`, `reason`, `count`"),
        ("restored", "The site has started again.", "`classes`"),
        ("outOfStep", "The site timed out while waiting for an answer in `lockstep`.", "`reason`"),
        ("warm", "The warm-up is over. Only in `events.jsonl`.", string.Empty),
        (
            "score",
            "A score on the evaluation rows. The broker gets the one after a `request`, and the one 20 batches after help was "
                + "accepted. `events.jsonl` has all.",
            "`accuracy` or `error`"
        ),
        ("done", "The site has come to the end of its data.", string.Empty),
    ];

    public static string Write()
    {
        var page = new Markdown("Topics and messages", "the summaries of the message types in src, and TopicList.cs");
        page.Paragraph(
            "FlameEdge uses MQTT. Messages for people and tools are JSON, and this page lists them. "
                + "[protocol.md](../protocol.md) has the binary messages in which models travel."
        );
        page.Paragraph(
            """
            - `flameedge` is the prefix; `--prefix` and the key `prefix` change it. Words in braces stand for names.
            - *Retained* messages stay at the broker, so that a new reader gets the last one. They have at most 4 KiB, a configuration 64 KiB.
            - A field without a value is left out. Readers ignore fields that they do not know.
            - A message has no effect if a field stands in it twice, if a list contains `null`, or if it names another sender than its topic.
            - Numbers are whole and from 0 to 2^53 − 1, unless the table says *number*. Times are in UTC, such as `2026-03-01T12:00:05Z`.
            - FlameEdge's programs add two fields: `time`, when the message was sent, and `signed`,
            """ + " its [signature](../protocol.md#signatures), in a fleet that signs."
        );
        var json = new JsonPage(page);
        WriteGroup(page, json, "Agents and controllers", TopicList.Fleet);
        WriteGroup(page, json, "Jobs", TopicList.Jobs);
        page.Paragraph("The field `event` of a Canoe event has one of these words:");
        page.Table(["event", "meaning", "fields"], [.. s_canoeEvents.Select(one => (string[])[$"`{one.Event}`", one.Meaning, one.Fields])]);
        page.Paragraph("The `reason` of a `verdict` is one of these:");
        json.WriteWords(typeof(Refusal));
        WriteGroup(page, json, "Sensors", TopicList.Live);
        WriteHistory(page, json);
        WriteGroup(page, json, "Workers", TopicList.Channels);
        return page.ToString();
    }

    private static void WriteGroup(Markdown page, JsonPage json, string heading, IReadOnlyList<TopicEntry> topics)
    {
        page.Heading(2, heading);
        page.Table(
            ["topic", "sent by", "read by", "retained", "message"],
            [
                .. topics.Select(topic =>
                    (string[])[$"`{topic.Topic}`", topic.From, topic.To, topic.IsRetained ? "yes" : string.Empty, MessageOf(topic)]
                ),
            ]
        );
        foreach (var (name, type) in topics.SelectMany(topic => topic.Payloads).Distinct())
        {
            json.Write(type, name, 3);
        }
    }

    private static string MessageOf(TopicEntry topic) =>
        string.Join(
            "; ",
            new[]
            {
                string.Join(
                    ", ",
                    topic.Payloads.Select(payload => $"[{payload.Heading.ToLowerInvariant()}]({Markdown.Anchor(payload.Heading)})")
                ),
                topic.Text,
            }.Where(part => part.Length > 0)
        );

    /// <summary>The fields of a real answer.</summary>
    private static void WriteHistory(Markdown page, JsonPage json)
    {
        page.Heading(3, "History");
        page.Paragraph("An answer to the command `history`: at most 500 rows, in as many messages as they need.");
        var time = DateTimeOffset.UnixEpoch;
        var answer = HistoryParts.Of(
            "a1",
            ["vibration std"],
            [],
            [new(time, [0.41f], false) { Spread = new([0.4f], [0.41f], [0.42f], 2) }],
            [new() { Time = time }],
            ["bearing"],
            [new(time, time, "ok", 1)],
            new(400, [new([0.3f], [0.5f])])
            {
                Hours = 1,
                Changes = [new(time, "door", "open")],
                Shown = [new("vibration", new("Vibration", "mm/s") { Values = ["vibration mean"] })],
            }
        );
        // Each is an object.
        var fields = answer.SelectMany(static part => JsonNode.Parse(part)!.AsObject().Select(static field => field.Key)).Distinct();
        page.Table(["field", "meaning"], [.. fields.Select(static field => (string[])[$"`{field}`", s_historyFields[field]])]);
        json.Write(typeof(LiveEarlierState), "History: states", 4);
        json.Write(typeof(LiveLabel), "History: labels", 4);
        json.Write(typeof(LiveFalseAlarm), "History: false alarms", 4);
        page.Heading(3, "Spectrum");
        page.Paragraph("An answer to the command `spectrum`: the last burst of a vibration, with one message for each axis.");
        page.Table(["field", "meaning"], s_spectrumFields);
        json.Write(typeof(JournalPage), "Journal", 3);
    }
}
