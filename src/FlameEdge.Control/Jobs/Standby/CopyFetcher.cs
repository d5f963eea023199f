using FlameEdge.Channels;
using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Diagnostics;
using FlameEdge.Waiting;

namespace FlameEdge.Control.Jobs.Standby;

/// <summary>
/// Copies the active controller's state to a standby. It fetches each state list, and publishes which one the standby has.
/// </summary>
internal sealed class CopyFetcher(ControllerParts parts, IChannelBackend backend, StateCopy copy)
{
    private static readonly TimeSpan s_afterFailure = TimeSpan.FromSeconds(5);

    private readonly Wakeup _offered = new();
    private volatile string? _wanted;
    private volatile string? _source;
    private string? _held;
    private string? _fault;

    /// <summary>The controller whose state the folder has; null if this run has copied none.</summary>
    public string? Source => _source;

    /// <summary>Sets the hash of the state list that the active controller offers.</summary>
    public void Want(string? hash)
    {
        if (hash != _wanted)
        {
            _wanted = hash;
            _offered.Send();
        }
    }

    /// <summary>Publishes the standby's birth message.</summary>
    public Task AnnounceAsync(CancellationToken cancellationToken)
    {
        var birth = parts.Birth() with { Standby = true, Origin = copy.Origin, Copy = _held, CopyEpoch = copy.Epoch };
        var json = FleetJson.Write(birth, FleetJson.Default.ControllerBirth);
        return parts.Bulletin.PostAsync(parts.OwnTopic(BulletinKind.Birth), json, cancellationToken);
    }

    /// <summary>Copies from one run of a controller, until cancelled.</summary>
    public async Task RunAsync(string active, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                // Some brokers send no retained birth messages to a controller that has just started.
                await AnnounceAsync(cancellationToken);
                await FollowAsync(active, cancellationToken);
            }
            catch (Exception error) when (error is FlameEdgeException or IOException)
            {
                if (error.Message != _fault)
                {
                    parts.Log.LogNotCopied(active, _fault = error.Message);
                }
            }

            await Task.Delay(s_afterFailure, parts.Time, cancellationToken);
        }
    }

    private async Task FollowAsync(string active, CancellationToken cancellationToken)
    {
        var end = ContentEndpoint.OfAgent(StandbyTopics.Copies, new(parts.Options.Name), new(active), incarnation: 1);
        var channel = await backend.OpenAsync(end, cancellationToken);
        await using var exchange = new ContentExchange(channel, parts.Time, static (_, _) => default);
        await exchange.JoinAsync(cancellationToken);
        while (true)
        {
            if (_wanted is not { } hash || hash == _held)
            {
                await _offered.WaitAsync(cancellationToken);
                continue;
            }

            var list = StateList.Read(await FetchAsync(hash)) ?? throw new StateException("its list cannot be read; upgrade the standby");
            await copy.ReplaceAsync(list, FetchAsync, cancellationToken);
            if (_source != active || _fault is not null)
            {
                parts.Log.LogCopied(active, list.Jobs.Count);
            }

            _held = hash;
            _source = active;
            _fault = null;
            await AnnounceAsync(cancellationToken);
        }

        async Task<byte[]> FetchAsync(string hash)
        {
            var content = await exchange.FetchAsync(ContentEndpoint.Controller, hash, parts.Options.FetchTimeout, cancellationToken);
            await parts.Memory.TidyAfterAsync(content.Length);
            return content;
        }
    }
}
