using System.Runtime.CompilerServices;
using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Running;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Agent.Sites;

/// <summary>Joins the requests from the fleet's broker and the site's, so that one which arrives from both acts once.</summary>
/// <remarks>Two people may send the same text at separate brokers. So it is a copy only if commands pass between the brokers.</remarks>
internal sealed class MergedRequests(ILiveBoard fleet, ILiveBoard site, SiteMemory memory, TimeProvider time, Action<string> log)
{
    private const int Capacity = 4096;

    // If a request that the site may not send also comes from the fleet's broker, it does so within this time.
    private static readonly TimeSpan s_refusalDelay = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_askAgainAfter = TimeSpan.FromMinutes(1);

    private readonly BrokerLink _link = new(fleet, site, time);
    private readonly SingleRequests _single = new(time);
    private readonly Channel<LiveMessage> _arrived = Channel.CreateBounded<LiveMessage>(Capacity);
    private readonly Channel<(LiveMessage Request, long At)> _unwanted = Queues.DropNewest<(LiveMessage, long)>(Capacity, "monitors");
    private bool _isUnstored;

    /// <summary>Returns the requests until cancelled. Call it once.</summary>
    public async IAsyncEnumerable<LiveMessage> WatchAsync(
        AgentId? agent,
        IReadOnlyList<LiveKind> kinds,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await using var pumps = new TaskGroup(error => _arrived.Writer.TryComplete(error), cancellationToken);
        pumps.Add(token => ReadFleetAsync(agent, kinds, token));
        pumps.Add(token => ReadSiteAsync(agent, kinds, token));
        pumps.Add(DelayUnwantedAsync);
        _single.Read(await memory.ReadAsync(SiteMemory.Requests, cancellationToken));
        await foreach (var request in _arrived.Reader.ReadAllAsync(cancellationToken))
        {
            var isCopy = request.IsCopy || await IsCopyAsync(request, cancellationToken);
            if (_isUnstored && _arrived.Reader.Count == 0)
            {
                _isUnstored = false;
                await memory.WriteAsync(SiteMemory.Requests, _single.Write(), cancellationToken);
            }

            yield return request with
            {
                IsCopy = isCopy,
            };
        }
    }

    private async Task<bool> IsCopyAsync(LiveMessage request, CancellationToken cancellationToken)
    {
        var isFromFleet = request.Site is null;
        if (request.Topic.Kind == LiveKind.HomeAssistant || SiteRules.IsPing(request) || (isFromFleet && request.IsRetained))
        {
            return false;
        }

        if (_single.TryTakeTwin(request))
        {
            _isUnstored |= isFromFleet;
            if (await _link.ExistsAsync(request.Topic, cancellationToken))
            {
                return true;
            }
        }

        if (isFromFleet || SiteRules.WhyNot(request) is null)
        {
            _isUnstored |= !isFromFleet;
            _single.Add(request);
        }

        return false;
    }

    // The site must stay able to act while the fleet's broker refuses the subscription.
    private async Task ReadFleetAsync(AgentId? agent, IReadOnlyList<LiveKind> kinds, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                await foreach (var request in fleet.WatchAsync(agent, kinds, cancellationToken))
                {
                    // The agent's own pings are passed on too, because the board has stored them until they are confirmed.
                    await _arrived.Writer.WriteAsync(request with { IsCopy = _link.TryTake(request) }, cancellationToken);
                }
            }
            catch (ChannelException error)
            {
                log($"monitors receive no commands from the fleet's broker: {error.Message}");
            }

            await Task.Delay(s_askAgainAfter, time, cancellationToken);
        }
    }

    private async Task ReadSiteAsync(AgentId? agent, IReadOnlyList<LiveKind> kinds, CancellationToken cancellationToken)
    {
        await foreach (var request in site.WatchAsync(agent, kinds, cancellationToken))
        {
            if (_link.TryTake(request))
            {
                continue;
            }

            await (
                SiteRules.WhyNot(request) is null
                    ? _arrived.Writer.WriteAsync(request, cancellationToken)
                    : _unwanted.Writer.WriteAsync((request, time.GetTimestamp()), cancellationToken)
            );
        }
    }

    private async Task DelayUnwantedAsync(CancellationToken cancellationToken)
    {
        await foreach (var (request, at) in _unwanted.Reader.ReadAllAsync(cancellationToken))
        {
            if (s_refusalDelay - time.GetElapsedTime(at) is var left && left > TimeSpan.Zero)
            {
                await Task.Delay(left, time, cancellationToken);
            }

            await _arrived.Writer.WriteAsync(request, cancellationToken);
        }
    }
}
