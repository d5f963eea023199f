using FlameEdge.Channels;
using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Problems;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Standby;

/// <summary>
/// Serves the active controller's state to standbys. It lists the state, and keeps the listed parts until they are fetched.
/// </summary>
internal sealed class CopyServer(ControllerParts parts, IChannelBackend backend) : IAsyncDisposable
{
    // A standby may still fetch from an earlier list.
    private const int KeptLists = 4;

    // A running job changes its record with every round.
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(1);

    private readonly IBlobStore _blobs = parts.State.BlobsOf(ContentEndpoint.Controller);
    private readonly Dictionary<(string Collection, string Key), ReadOnlyMemory<byte>> _stored = [];
    private volatile Offer[] _offers = [];
    private HashSet<string> _placed = [];
    private HashSet<string> _sessions = [];
    private ContentExchange? _exchange;
    private TimeSpan _offeredAt;
    private bool _hasChanged = true;

    /// <summary>SHA-256 of the newest list; null before the first.</summary>
    public string? Offered => _offers.LastOrDefault()?.Hash;

    /// <summary>Number of the newest list; 0 before the first.</summary>
    public long Number => _offers.LastOrDefault()?.List.Number ?? 0;

    /// <summary>Number of the newest list that a standby has copied; 0 for none.</summary>
    public long Copied => _offers.LastOrDefault(offer => Standbys.Any(standby => standby.Copy == offer.Hash))?.List.Number ?? 0;

    /// <summary>Content that must not be deleted yet.</summary>
    public IEnumerable<string> Kept => _offers.SelectMany(static offer => offer.List.Content);

    private IEnumerable<ControllerBirth> Standbys => parts.Core.Controllers.Standbys;

    /// <summary>Notes changes that are stored.</summary>
    public void Note(IEnumerable<StateChange> changes)
    {
        foreach (var (collection, key, document, _) in changes)
        {
            _hasChanged = true;
            if (document is { } json)
            {
                _stored[(collection, key)] = json;
            }
            else
            {
                _stored.Remove((collection, key));
            }
        }
    }

    /// <summary>Makes a new list if a standby is ready for one.</summary>
    /// <param name="isUrgent">True if an answer waits for the list.</param>
    /// <param name="effects">Receives the time at which the next list is due.</param>
    public async Task OfferAsync(bool isUrgent, Effects effects, CancellationToken cancellationToken)
    {
        var now = parts.Inbox.Now.Own;
        var present = Standbys.Where(standby => parts.Core.Controllers.IsPresent(standby, now)).ToList();
        var hasNewcomer = present.Exists(standby => !_sessions.Contains(standby.Session));
        _sessions = [.. present.Select(static standby => standby.Session)];
        if (present.Count == 0)
        {
            return;
        }

        await PlaceAsync([.. Standbys.Select(static standby => standby.Controller)], cancellationToken);
        var isReady = _hasChanged && present.Exists(standby => standby.Copy == Offered);
        var isOutdated = _offers.LastOrDefault()?.List.Epoch != parts.Core.Epoch;
        if (hasNewcomer || isUrgent || isOutdated || (isReady && now >= _offeredAt + s_pause))
        {
            _offers = [.. _offers.TakeLast(KeptLists - 1), await ListAsync(cancellationToken)];
            _offeredAt = now;
            _hasChanged = false;
        }
        else if (isReady)
        {
            effects.Due(_offeredAt + s_pause - now);
        }
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _exchange?.DisposeAsync() ?? ValueTask.CompletedTask;

    private async Task<Offer> ListAsync(CancellationToken cancellationToken)
    {
        Dictionary<string, ReadOnlyMemory<byte>> documents = [];
        string Add(ReadOnlyMemory<byte> document)
        {
            var hash = ContentExchange.HashOf(document.Span);
            documents[hash] = document;
            return hash;
        }

        var used = parts.Core.Used();
        var list = new StateList(
            parts.Core.Epoch,
            Number + 1,
            parts.Core.Origin,
            Add(_stored[(ControllerCore.Self, ControllerCore.Self)]),
            _stored
                .Where(static entry => entry.Key.Collection == ControllerCore.Jobs)
                .ToDictionary(static entry => entry.Key.Key, entry => Add(entry.Value), StringComparer.Ordinal),
            [.. (await _blobs.ListAsync(cancellationToken)).Where(used.Contains)]
        )
        {
            Problems = _stored.TryGetValue((ControllerCore.Self, ProblemRecord.Key), out var problems) ? Add(problems) : null,
        };
        return new(Add(FleetJson.Write(list, ControllerJson.Default.StateList)), list, documents);
    }

    private async Task PlaceAsync(HashSet<string> standbys, CancellationToken cancellationToken)
    {
        if (_placed.SetEquals(standbys))
        {
            return;
        }

        _placed = standbys;
        var agents = standbys.Select(static name => new AgentId(name)).ToList();
        if (_exchange?.Placed is { } placed)
        {
            await placed.PlaceAsync(agents.ToDictionary(ContentEndpoint.WorkerOf), cancellationToken);
            return;
        }

        await DisposeAsync();
        var end = ContentEndpoint.OfController(StandbyTopics.Copies, new(parts.Options.Name), agents, parts.Core.Epoch);
        _exchange = new(await backend.OpenAsync(end, cancellationToken), parts.Time, FindAsync);
        await _exchange.JoinAsync(cancellationToken);
    }

    private async ValueTask<ReadOnlyMemory<byte>?> FindAsync(string hash, CancellationToken cancellationToken)
    {
        if (Array.Find(_offers, offer => offer.Documents.ContainsKey(hash)) is { } known)
        {
            return known.Documents[hash];
        }

        return StateList.IsHash(hash) ? await parts.Memory.ReadAsync(hash, cancellationToken) : null;
    }

    private sealed record Offer(string Hash, StateList List, Dictionary<string, ReadOnlyMemory<byte>> Documents);
}
