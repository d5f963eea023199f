using System.Text;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Slices;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Fuzzing.Inputs;
using FlameEdge.Fuzzing.Running;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Journal;
using FlameEdge.Models.Description;
using FlameEdge.Telemetry;
using FlameEdge.Testing;
using FlameEdge.Tests.Control.Jobs;

namespace FlameEdge.Fuzzing.Targets;

/// <summary>The JSON that programs and people send each other.</summary>
internal static class NoticeParsers
{
    private const string Intake = "Control.Jobs.Listening.NoticeIntake Control.Fleet.NoticeValues";

    public static Parser[] All() => [.. Parsers().Select(static parser => parser with { Editor = JsonEditor.Apply })];

    private static IEnumerable<Parser> Parsers()
    {
        var signer = new SignedNotices();
        yield return Of(
            "birth of an agent",
            $"{Intake} Control.Fleet.AgentBirth",
            BulletinTopic.OfFleet(new("a"), BulletinKind.Birth),
            () => [FleetJson.Write(ScriptedFleet.Birth("a", "d-0"), FleetJson.Default.AgentBirth)]
        );
        yield return Of(
            "state of an agent",
            $"{Intake} Control.Fleet.AgentState",
            BulletinTopic.OfFleet(new("a"), BulletinKind.State),
            () => [PlayedController.StateOfAgent()]
        );
        yield return Of("task", $"{Intake} Control.Fleet.AgentTask", BulletinTopic.OfFleet(new("a"), BulletinKind.Task), () =>
            [FleetJson.Write(PlayedController.Running().TaskOf("a")!, FleetJson.Default.AgentTask)]
        );
        yield return Of(
            "request of an operator",
            "Control.Jobs.Requests.OperatorIntake Control.Jobs.Requests.JobRequests Control.Jobs.Requests.SubmissionChecks",
            BulletinTopic.OfJob(new("demo"), new("op"), BulletinKind.Desired),
            () => [Parts.Of(ScriptedFleet.Job(datasets: "[{'name':'all','onBoard':'d-*'}]")), Parts.Of("{'state':'stop'}")]
        );
        yield return Of(
            "configuration of a controller",
            "Control.Jobs.Requests.OperatorIntake Control.Jobs.Agents.FleetRoster",
            BulletinTopic.OfFleet(new("controller"), BulletinKind.Config),
            () => [Parts.Of("{'draining':['a'],'replaced':{'b':'c'},'forgotten':{'a':true}}")]
        );
        yield return Of(
            "result of a round",
            "Rounds.ConfusionMatrixJson Control.Jobs.Life.TopAggregatorReport Control.Jobs.Life.JobProgress",
            BulletinTopic.OfJob(new("demo"), new("a"), BulletinKind.Round),
            () =>
                [
                    Parts.Of(
                        "{'state':'running','round':1,'accuracy':0.5,'seconds':1,'counted':2,'evaluationRows':4,"
                            + "'matrix':{'classes':[{'name':'x'},{'name':'y'}],'counts':[[1,1],[1,1]]}}"
                    ),
                ]
        );
        yield return new("all keys of the fleet's notices", "Control.Fleet.FleetJson", FleetNotices, ReadAsEveryNotice);
        yield return new(
            "slice of a job",
            "Control.Jobs.Slices.JobSlice Control.Jobs.Slices.SliceJson",
            () =>
                [
                    Parts.Of(
                        "{'slice':{'quorum':2,'parts':[{'groups':{'param':'g'},'workers':[['trainer_1','b','d-1','d']],'like':'d-0'}]}}"
                    ),
                ],
            ReadSlice,
            typeof(TopologyException)
        );
        yield return new(
            "signature",
            "Mqtt.Signing.SignedText Channels.NoticeTime",
            () => [signer.Sign(Parts.Of("{'a':1}")), Parts.Of("{'a':[1]}")],
            signer.Check
        );
        yield return new(
            "presence",
            "Channels.Presence.PresenceJson Channels.Presence.PeerAddress Channels.ReplicaChoice",
            () => [Parts.Of("{'session':'s','connection':1,'state':'online','incarnation':1,'samples':9,'to':'a','run':'r','peer':{}}")],
            input =>
                _ = (
                    PresenceJson.ReadAlive(input),
                    PresenceJson.ReadHere(input),
                    PresenceJson.ReadMessage(input),
                    PresenceJson.ReadGiven(input)
                )
        );
        yield return new(
            "head of a model or an update",
            "Federated.Exchange.FederatedJson",
            () => [Parts.Of("{'run':'r','base':'b','remainingSeconds':1,'stepExponent':1,'weightLimit':1,'largestValue':1,'samples':1}")],
            input =>
                _ = (
                    FederatedJson.Read(input, FederatedJson.Default.ModelHead),
                    FederatedJson.Read(input, FederatedJson.Default.UpdateHead)
                ),
            typeof(PayloadException)
        );
        yield return new(
            "description of data",
            "Models.Description.DescriptionLimits Models.Description.ExactMomentsJson",
            () => FileParsers.Descriptions().Select(DescriptionText.Write),
            input => DescriptionText.ReadDescription(input),
            typeof(PayloadException)
        );
        yield return new(
            "report on data",
            "Models.Description.DescriptionLimits Models.Description.DescriptionMerge",
            () => FileParsers.Reports().Select(DescriptionText.Write),
            input => DescriptionMerge.Of([new("a", DescriptionText.ReadReport(input))]),
            typeof(PayloadException),
            typeof(DatasetException)
        );
        yield return new(
            "answer or command of a person",
            "Live.Answers.AnswerText Live.Answers.ClassCommand Live.Devices.AnswerReader "
                + "Live.Devices.DeviceCommands Live.Journal.JournalRequest",
            () =>
                new[]
                {
                    "{'from':'2026-01-01T11:00:00Z','to':'2026-01-01T12:00:01Z','class':'bad'}",
                    "usual",
                    "pause 8h",
                    "history 8h a",
                    "acknowledge on it",
                    "undo",
                    "{'rename':'a','to':'b','new':true,'id':'1'}",
                    "journal 7d before 9 most 2 a",
                }.Select(static text => Parts.Of(text)),
            input => Ask(Encoding.UTF8.GetString(input))
        );
    }

    private static Parser Of(string name, string code, BulletinTopic topic, Func<IEnumerable<byte[]>> seeds) =>
        new(name, code, seeds, input => PlayedController.Take(topic, input)) { Share = topic.Kind == BulletinKind.Desired ? 4 : 2 };

    private static IEnumerable<byte[]> FleetNotices() => [.. PlayedController.Running().Board.Values, PlayedController.StateOfAgent()];

    private static void ReadAsEveryNotice(byte[] input)
    {
        var types = FleetJson.Default;
        _ = (FleetJson.Read(input, types.AgentBirth), FleetJson.Read(input, types.AgentState), FleetJson.Read(input, types.AgentTask));
        _ = (FleetJson.Read(input, types.AgentMetrics), FleetJson.Read(input, types.AgentEvent), FleetJson.Read(input, types.JobStatus));
        _ = (FleetJson.Read(input, types.ControllerConfig), FleetJson.Read(input, types.JobEvent));
        _ = FleetJson.Read(input, types.JobDocument);
    }

    private static void ReadSlice(byte[] input)
    {
        using var text = System.Text.Json.JsonDocument.Parse(ScriptedFleet.Job());
        var document = new JobDocument
        {
            Job = "demo",
            Generation = "",
            Revision = 0,
            Text = text.RootElement,
            Workers = [],
        };
        if (JobSlice.In(input) is { } slice)
        {
            _ = FlameEdge.Agent.JobText.Read(slice.AddTo(document), "/data", new(), slice);
        }
    }

    private static void Ask(string text)
    {
        var clock = new TestClock();
        var dataset = PayloadParsers.Timed.Settings;
        var terms = MonitorRules.Of(new() { Dataset = dataset.Name }, dataset);
        var monitor = new DatasetMonitor(terms, clock);
        monitor.Restore([]);
        monitor.NoteMessage("a", FieldSigns.All);
        monitor.Take("a", new float[terms.Values.Count]);
        clock.Advance(TimeSpan.FromSeconds(1));
        monitor.Requests.Answer("a", text);
        monitor.Requests.Command("a", text);
        JournalRequest.Read(CommandText.WordsOf(text));
        monitor.Turns.TakeDue();
    }
}
