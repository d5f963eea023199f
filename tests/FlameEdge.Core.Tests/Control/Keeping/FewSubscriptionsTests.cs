using FlameEdge.Channels;
using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;
using FlameEdge.Testing.Simulation;

namespace FlameEdge.Tests.Control.Keeping;

[Collection(VirtualClock.Alone)]
[Trait("group", "all")]
public sealed class FewSubscriptionsTests
{
    [Fact]
    public async Task A_refusal_fails_the_job_and_the_controller_goes_on()
    {
        await using var fleet = new SimulatedFleet();
        var broker = new LimitedChannels(new SharedMemory(fleet.Hub)) { MaxMembers = 2 };
        fleet.ControllerChannels = broker;
        await fleet.StartAsync(devices: 3);

        fleet.Run(SimulatedJobs.Flat(2), JobPhase.Failed);
        Assert.Matches("QuotaExceeded.*broker probe", fleet.Status?.Reason);

        broker.MaxMembers = 3;
        fleet.Ask("running");
        fleet.PassUntil(() => fleet.Status?.State == JobPhase.Completed);
        FaultStory.RequireModel(await fleet.ContentAsync(fleet.Summary?.Checkpoint), 2);
    }

    [Fact]
    public async Task An_ended_job_has_a_channel_only_while_an_operator_reads_it()
    {
        await using var fleet = new SimulatedFleet();
        var broker = new LimitedChannels(new SharedMemory(fleet.Hub));
        fleet.ControllerChannels = broker;
        await fleet.StartAsync(devices: 3);
        fleet.Run(SimulatedJobs.Flat(2));
        foreach (var minutes in new[] { 1, 11 })
        {
            fleet.Pass(TimeSpan.FromMinutes(minutes));
            fleet.Ask("read");
        }

        // A channel that was still open would have got the reader as a further member.
        Assert.Equal([3, 1, 1], broker.Opened);
    }

    private sealed class LimitedChannels(IChannelBackend inner) : IChannelBackend
    {
        public int MaxMembers { get; set; } = int.MaxValue;

        /// <summary>The number of members with which each channel was opened.</summary>
        public List<int> Opened { get; } = [];

        public string Name => inner.Name;

        public ValueTask<IChannel> OpenAsync(ChannelEndpoint endpoint, CancellationToken cancellationToken)
        {
            Opened.Add(endpoint.Placement.Count);
            return endpoint.Placement.Count <= MaxMembers
                ? inner.OpenAsync(endpoint, cancellationToken)
                : throw new ChannelException("QuotaExceeded");
        }

        public ValueTask DisposeAsync() => inner.DisposeAsync();
    }
}
