using System.Text;
using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>What a controller hears before it is in charge is answered when it is.</summary>
[Collection(VirtualClock.Alone)]
public sealed class SettlingTests
{
    private static readonly BulletinTopic s_order = BulletinTopic.OfFleet(new AgentId("gw"), BulletinKind.Task);
    private static readonly BulletinTopic s_state = BulletinTopic.OfJob(new JobId("demo"), new AgentId("controller"), BulletinKind.State);

    private readonly VirtualClock _clock = new();
    private readonly MemoryBulletin _board = new(isRecording: true);
    private readonly MemoryStateStore _memory = new();

    [Fact]
    public async Task An_agent_and_a_job_that_were_there_first_are_told_of_and_remembered()
    {
        _board.Alive(new AgentId("gw"), new AliveNote("s", 1, AliveNote.Online));
        await _board.PostAsync(
            BulletinTopic.OfFleet(new AgentId("gw"), BulletinKind.Birth),
            FleetJson.Write(ScriptedFleet.Birth("gw", "d-0", "d-1"), FleetJson.Default.AgentBirth),
            CancellationToken.None
        );
        using var stopping = new CancellationTokenSource();
        await using var channels = new MemoryChannelBackend(new MemoryHub());
        var options = new ControllerOptions { Session = "s0", Settling = TimeSpan.FromMilliseconds(600) };
        var running = new Controller(_board, channels, _memory, options, _clock, NullLogger<Controller>.Instance).RunAsync(stopping.Token);

        // Asked until somebody listens: that is long before the controller is in charge.
        var wish = Encoding.UTF8.GetBytes($$"""{"state":"running","request":"r1","text":{{ScriptedFleet.Job()}}}""");
        for (var asked = 0; asked < 5; asked++)
        {
            await _board.PostAsync(
                BulletinTopic.OfJob(new JobId("demo"), new AgentId("operator"), BulletinKind.Desired),
                wish,
                CancellationToken.None
            );
            _clock.Pass(TimeSpan.FromMilliseconds(100));
        }

        await UntilAsync(s_state, json => FleetJson.Read(json, FleetJson.Default.JobStatus) is { Request: "r1" });
        await UntilAsync(s_order, json => FleetJson.Read(json, FleetJson.Default.AgentTask) is { Jobs.Count: 1 });
        Assert.Single(await _memory.ListAsync(ControllerCore.Jobs, CancellationToken.None));
        await stopping.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }

    private Task UntilAsync(BulletinTopic topic, Func<byte[], bool> isMet) =>
        _clock.PassUntilAsync(() => _board.Posted.Any(notice => notice.Topic == topic && isMet(notice.Json.ToArray())));
}
