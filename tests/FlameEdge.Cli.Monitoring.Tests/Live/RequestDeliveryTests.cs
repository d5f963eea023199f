using System.Text;
using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Client.Devices;
using FlameEdge.Diagnostics;
using FlameEdge.Live;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests.Live;

/// <summary>An answer for an agent at a cluster, which may be away.</summary>
[Collection(VirtualClock.Alone)]
public sealed class RequestDeliveryTests
{
    private static readonly LiveTopic s_answers = new(new("bakery"), "ovens", "oven-1", LiveKind.Answer);
    private static readonly LiveState s_atCluster = new()
    {
        Device = "oven-1",
        Since = default,
        Cluster = true,
    };
    private static readonly TimeSpan s_betweenPings = TimeSpan.FromSeconds(1);

    private readonly TestClock _clock = new();

    [Fact]
    public async Task Without_a_cluster_it_is_sent_at_once_and_alone()
    {
        var agent = new PlayedBoard(static _ => false);

        await SendAsync(agent, s_atCluster with { Cluster = null });

        Assert.Equal(["burnt"], agent.Sent);
    }

    [Fact]
    public async Task It_waits_for_an_agent_that_changes_its_node_and_is_sent_once()
    {
        var agent = new PlayedBoard(static sent => sent > 3);

        var sending = SendAsync(agent, s_atCluster);
        await _clock.SkipPausesAsync(s_betweenPings, () => agent.Sent.Count > 3);
        await sending;

        Assert.Equal(["burnt", "ping"], agent.Sent.SkipWhile(static word => word == "ping"));
    }

    [Theory]
    [InlineData(0, "The answer did not arrive: agent 'bakery' is away", 0)]
    [InlineData(1, "The answer may not have arrived: agent 'bakery' has not confirmed it", 1)]
    public async Task The_error_shows_whether_it_was_sent(int replies, string message, int answers)
    {
        var agent = new PlayedBoard(sent => sent <= replies);

        var sending = SendAsync(agent, s_atCluster);
        await Eventually.HoldsAsync(() => agent.Sent.Count > 2 * replies);
        _clock.Advance(RequestDelivery.ReconnectTimeout);
        var error = await Assert.ThrowsAsync<ChannelException>(() => sending);

        Assert.StartsWith(message, error.Message, StringComparison.Ordinal);
        Assert.Equal(answers, agent.Sent.Count(static word => word == "burnt"));
    }

    private Task SendAsync(PlayedBoard agent, LiveState state) =>
        new RequestDelivery(agent, _clock).SendAsync(s_answers, state, "burnt", TestContext.Current.CancellationToken);

    // The function gets the number of a message, from 1, and returns whether the agent is there.
    private sealed class PlayedBoard(Func<int, bool> isThere) : ILiveBoard
    {
        private readonly Channel<LiveMessage> _pongs = Channel.CreateBounded<LiveMessage>(100);

        public IReadOnlyList<string> Sent { get; private set; } = [];

        public Task PostAsync(LiveTopic topic, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken)
        {
            var words = Encoding.UTF8.GetString(payload.Span).Split(' ');
            Sent = [.. Sent, words[0]];
            if (words is ["ping", var mark] && isThere(Sent.Count))
            {
                _pongs.Writer.TryWrite(new(topic with { Kind = LiveKind.Pong }, Encoding.UTF8.GetBytes(mark)));
            }

            return Task.CompletedTask;
        }

        public IAsyncEnumerable<LiveMessage> WatchAsync(
            AgentId? agent,
            IReadOnlyList<LiveKind> kinds,
            CancellationToken cancellationToken
        ) => _pongs.Reader.ReadAllAsync(cancellationToken);

        public Task ClearAsync(LiveTopic topic, CancellationToken cancellationToken) => throw new NotSupportedException();

        public string TextOf(LiveTopic topic) => throw new NotSupportedException();

        public string AliveTextOf(AgentId agent) => throw new NotSupportedException();
    }
}
