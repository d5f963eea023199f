using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Testing.Channels;

/// <summary>A channel with somebody on it who reads: what happened is kept and can be waited for, always within a bound.</summary>
internal sealed class Seat : IAsyncDisposable
{
    /// <summary>What a wait may take on a machine that many share; a test that passes takes a fraction of it.</summary>
    public static readonly TimeSpan Bound = Eventually.Limit;

    private readonly CancellationTokenSource _stopping = new();
    private readonly Lock _gate = new();
    private readonly List<ChannelEvent> _events = [];
    private readonly Task _reading;
    private readonly Changes _changes = new();

    public Seat(IChannel channel)
    {
        Channel = channel;
        _reading = ReadAsync();
    }

    public IChannel Channel { get; }

    public IReadOnlyList<ChannelEvent> Events
    {
        get
        {
            lock (_gate)
            {
                return [.. _events];
            }
        }
    }

    public IEnumerable<Received> Messages => Events.OfType<Received>();

    public static async Task<Seat> TakeAsync(IChannelBackend backend, ChannelEndpoint endpoint, long samples = 0)
    {
        var seat = new Seat(await backend.OpenAsync(endpoint, CancellationToken.None));
        await seat.Channel.JoinAsync(new PeerCard(samples), CancellationToken.None).WaitAsync(Bound);
        return seat;
    }

    /// <summary>Waits until what happened so far satisfies <paramref name="condition"/>.</summary>
    public Task UntilAsync(Func<IReadOnlyList<ChannelEvent>, bool> condition, string what) =>
        _changes.UntilAsync(() => condition(Events), () => $"{Channel.Endpoint.Self} saw: {string.Join(", ", Events)}", what);

    public Task MeetsAsync(params WorkerId[] workers) =>
        UntilAsync(
            _ => workers.All(worker => Channel.Peers.Any(peer => peer.Worker == worker)),
            $"presence of {string.Join(", ", workers)}"
        );

    public Task ReceivesAsync(int count) => UntilAsync(events => events.OfType<Received>().Count() >= count, $"{count} messages");

    public async ValueTask DisposeAsync()
    {
        await Channel.DisposeAsync();
        await _stopping.CancelAsync();
        await _reading;
    }

    private async Task ReadAsync()
    {
        try
        {
            await foreach (var happened in Channel.ReceiveAsync(_stopping.Token))
            {
                var kept = happened;
                if (happened is MessageArrived arrived)
                {
                    kept = new Received(
                        arrived.Worker,
                        arrived.Message.Kind,
                        arrived.Message.Round,
                        arrived.Message.Head.ToArray(),
                        arrived.Message.Body.ToArray()
                    );
                    arrived.Dispose();
                }

                lock (_gate)
                {
                    _events.Add(kept);
                }

                _changes.Report();
            }
        }
        catch (OperationCanceledException)
        {
            // The test is over.
        }
    }
}

/// <summary>A message that was read, copied out of its buffers.</summary>
public sealed record Received(WorkerId From, MessageKind Kind, int Round, byte[] Head, byte[] Body) : ChannelEvent(From)
{
    public override string ToString() => $"message {Kind} of round {Round} from {From}, {Body.Length} bytes";
}
