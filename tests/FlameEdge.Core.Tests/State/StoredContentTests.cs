using System.Buffers;
using System.Buffers.Binary;
using System.Text;
using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Testing;
using FlameEdge.Tests.Control.Jobs;
using FlameEdge.Topology;

namespace FlameEdge.Tests.State;

/// <summary>State that has the right checksum, but that no version has written.</summary>
public sealed class StoredContentTests
{
    private const string Damaged = "is damaged";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_site_with_any_number_set_to_0_or_1_is_restored_or_reported()
    {
        var site = NewSite();
        var writer = new SnapshotWriter();
        site.Learn(new float[] { 1, 1, -1, -1 }, [0, 1]);
        ((IRemembered)site).Write(writer);
        var snapshot = writer.Bytes.ToArray();
        List<Exception?> errors = [];

        foreach (var (at, number) in Enumerable.Range(0, snapshot.Length - sizeof(int)).SelectMany(static at => new[] { (at, 0), (at, 1) }))
        {
            byte[] changed = [.. snapshot];
            BinaryPrimitives.WriteInt32LittleEndian(changed.AsSpan(at), number);
            errors.Add(await Record.ExceptionAsync(() => RecallAsync(changed)));
        }

        Assert.All(errors.OfType<Exception>(), static error => Assert.IsType<StateException>(error));
        Assert.Contains(errors, static error => error?.Message.Contains($"site_0 {Damaged}", StringComparison.Ordinal) == true);
    }

    [Fact]
    public async Task Collected_rows_with_any_odd_value_are_restored_or_reported()
    {
        var settings = new TelemetrySettings
        {
            Name = "t",
            Fields = ["x"],
            Features = ["mean"],
            Classes = ["a"],
        };
        settings.Window.Samples = 2;
        var sound = new MemoryStateStore();
        var store = new TelemetryStore(sound, settings);
        store.Put(0, new([1], 0));
        await store.SaveAsync(new(settings.Reservoir, settings.Classes.Count), new(16), Token);
        var documents = await sound.ListAsync("telemetry", Token);
        List<Exception?> errors = [];

        foreach (var (key, json) in documents)
        {
            foreach (var odd in OddNotices.Of(Encoding.UTF8.GetString(json)).Append("{"))
            {
                var state = new MemoryStateStore();
                await state.CommitAsync([.. documents.Select(static one => new StateChange("telemetry", one.Key, one.Value))], Token);
                await state.CommitAsync([new("telemetry", key, Encoding.UTF8.GetBytes(odd))], Token);
                var loading = new TelemetryStore(state, settings);
                errors.Add(await Record.ExceptionAsync(() => loading.LoadAsync(new(settings.Reservoir, 1), new(16), Token)));
            }
        }

        AssertReported(errors, "telemetry 't'");
    }

    [Fact]
    [Trait("group", "all")]
    public void A_controller_with_any_odd_value_is_restored_or_reported()
    {
        var job = FleetJson.Write(ScriptedFleet.Running().Core.Lives["demo"].Record, ControllerJson.Default.JobRecord);
        var jobs = OddNotices.Of(Encoding.UTF8.GetString(job)).Select(static odd => Load(null, [Encoding.UTF8.GetBytes(odd)]));
        var own = OddNotices.Of("""{"epoch":1,"draining":["a"]}""").Select(static odd => Load(Encoding.UTF8.GetBytes(odd), []));

        AssertReported([.. jobs, .. own], "controller 'controller'");
    }

    private static Exception? Load(byte[]? own, byte[][] jobs) => Record.Exception(() => new ControllerCore(new()).Load(own, jobs));

    private static void AssertReported(List<Exception?> errors, string owner)
    {
        Assert.NotEmpty(errors.OfType<Exception>());
        Assert.All(errors.OfType<Exception>(), error =>
            Assert.Contains($"{owner} {Damaged}", Assert.IsType<StateException>(error).Message, StringComparison.Ordinal)
        );
    }

    private static Site NewSite() =>
        new(
            new()
            {
                Name = "site",
                Classes = ["a", "b"],
                SampleShape = [2],
                Inputs = "corners",
            },
            DenseNetwork.Drawn(1, [2, 2, 2]),
            new() { ReplayPerClass = 2 },
            new TestClock()
        );

    private static async Task RecallAsync(byte[] snapshot)
    {
        var state = new MemoryStateStore();
        var owner = new WorkerId("site_0");
        var blob = await state.BlobsOf(owner).PutAsync(new(snapshot), Token);
        await state.CommitAsync([new(SiteMemory.Collection, owner.Value, Encoding.UTF8.GetBytes($$"""{"blob":"{{blob}}"}"""))], Token);
        await new SiteMemory(state, owner).RecallAsync(NewSite(), null, Token);
    }
}
