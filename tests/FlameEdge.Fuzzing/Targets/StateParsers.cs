using System.Text.Json;
using FlameEdge.Channels.Transfer;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Diagnostics;
using FlameEdge.Fuzzing.Inputs;
using FlameEdge.Fuzzing.Running;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Fuzzing.Targets;

/// <summary>Stored state, behind the checksums of its store.</summary>
internal static class StateParsers
{
    private const string Windows = "Telemetry.Collecting.IntakeStore Telemetry.Collecting.StoredDevices Telemetry.StoredBytes";
    private const string Rows = "telemetry";
    private const int Chunks = 4;

    private static readonly PacketHeader s_offer = new()
    {
        Kind = PacketKind.Offer,
        Incarnation = 1,
        MessageId = 1,
        ChunkCount = Chunks,
    };

    public static Parser[] All()
    {
        var sensors = PayloadParsers.Timed;
        return
        [
            new(
                "memory of a Canoe site",
                "Collaborative.Snapshots.SnapshotReader",
                Snapshots,
                input => RecallAsync(input).GetAwaiter().GetResult(),
                typeof(StateException)
            ),
            Of("open windows", Windows, sensors, "plant.readings"),
            Of("last values and counters", Windows, PayloadParsers.Forecast, "plant.readings"),
            Of("Sparkplug aliases", "Telemetry.Payloads.Sparkplug.SparkplugSenders", PayloadParsers.Sparkplug, "plant.births"),
            new(
                "collected rows",
                "Telemetry.Collecting.TelemetryStore Telemetry.Collecting.TelemetryForm",
                () => [StoreRowsAsync(sensors).GetAwaiter().GetResult()],
                input => LoadRowsAsync(sensors, input).GetAwaiter().GetResult(),
                typeof(StateException)
            )
            {
                Editor = JsonEditor.Apply,
            },
            new(
                "jobs of a controller",
                "Control.Jobs.Life.ControllerJson",
                () => [PlayedController.Stored()],
                PlayedController.Load,
                typeof(StateException)
            )
            {
                Editor = JsonEditor.Apply,
            },
            new(
                "journal of a transfer",
                "Channels.Transfer.AssemblyJournal",
                () => [Journal()],
                input => AssemblyJournal.Open(Scratch.Write("journal", input), s_offer, new(Chunks)).Dispose()
            ),
        ];
    }

    private static Parser Of(string name, string code, PlayedSensors sensors, string key) =>
        new(
            name,
            code,
            () => [StoreAsync(sensors, key).GetAwaiter().GetResult()],
            input => LoadAsync(sensors, key, input).GetAwaiter().GetResult()
        );

    private static IEnumerable<byte[]> Snapshots()
    {
        var sites = new CanoeSites();
        var waiting = CanoeSites.Restore(sites.Asking);
        waiting.Deliver(sites.Answers[0], "helper");
        return [CanoeSites.SnapshotOf(waiting), CanoeSites.SnapshotOf(sites.Deliver(sites.Answers[0], 3))];
    }

    private static async Task RecallAsync(byte[] input)
    {
        var state = new MemoryStateStore();
        var owner = new WorkerId("site_0");
        var blob = await state.BlobsOf(owner).PutAsync(new(input), default);
        await state.CommitAsync([new(SiteMemory.Collection, owner.Value, Parts.Of($"{{'blob':'{blob}'}}"))], default);
        await new SiteMemory(state, owner).RecallAsync(CanoeSites.New("target"), null, default);
    }

    private static async Task<byte[]> StoreAsync(PlayedSensors sensors, string key)
    {
        var state = new MemoryStateStore();
        var clock = new TestClock();
        await new IntakeStore(state, sensors.Settings, sensors.Play(sensors.Seed, clock).Intake, clock).SaveAsync(0, true, default);
        var json = await state.ReadAsync(PacedDocument.Collection, key, default);
        return JsonSerializer.Deserialize(json, CheckedBytesJson.Default.CheckedBytes)!.Bytes!;
    }

    private static async Task LoadAsync(PlayedSensors sensors, string key, byte[] input)
    {
        var state = new MemoryStateStore();
        var clock = new TestClock();
        clock.Advance(TimeSpan.FromSeconds(Parts.Split(sensors.Seed).Count));
        await new PacedDocument(state, key, clock).SaveAsync(input, default);
        await new IntakeStore(state, sensors.Settings, new(sensors.Settings, clock, static _ => { }), clock).LoadAsync(0, default);
    }

    private static async Task<byte[]> StoreRowsAsync(PlayedSensors sensors)
    {
        var state = new MemoryStateStore();
        var store = new TelemetryStore(state, sensors.Settings);
        var (intake, rows) = sensors.Play(sensors.Seed, new());
        var reservoir = new TelemetryReservoir(sensors.Settings.Reservoir, Math.Max(1, sensors.Settings.Classes.Count));
        reservoir.Offer(rows[0]);
        store.Put(0, rows[0]);
        await store.SaveAsync(reservoir, intake.Taken, default);
        var documents = await state.ListAsync(Rows, default);
        return Parts.Join(documents.OrderBy(static one => one.Key, StringComparer.Ordinal).Select(static one => one.Value));
    }

    private static async Task LoadRowsAsync(PlayedSensors sensors, byte[] input)
    {
        var state = new MemoryStateStore();
        var settings = sensors.Settings;
        var documents = Parts
            .Split(input)
            .Select(static (json, index) => new StateChange(Rows, index == 0 ? "plant" : $"plant.{index}", json));
        await state.CommitAsync([.. documents], default);
        await new TelemetryStore(state, settings).LoadAsync(new(settings.Reservoir, settings.Classes.Count), new(mostTopics: 256), default);
    }

    private static byte[] Journal()
    {
        var path = Scratch.Write("journal", []);
        using (var journal = AssemblyJournal.Open(path, s_offer, new(Chunks)))
        {
            journal.Add(2);
            journal.Add(0);
        }

        return File.ReadAllBytes(path);
    }
}
