using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Mqtt;

/// <content>Carries the notes about slow receivers in the worker's presence, which uses the connection without models.</content>
internal sealed partial class MqttChannel : ISlowChannel
{
    private readonly TaskGroup _lagging;
    private readonly RoleTopic _roleTopic;
    private HereNote? _note;
    private int _isLagDue;

    public long ProgressOf(WorkerId peer) => _exchange.BytesFrom(peer) + _session.Bulk.SlowBytes;

    /// <summary>Called when the agent's line has been busy for a while.</summary>
    internal void AnnounceBusy() => _exchange.AnnounceBusy();

    /// <summary>Announces the worker's note again, with the newest state. At most one task waits.</summary>
    internal void Renew()
    {
        if (!IsDisposed && Interlocked.Exchange(ref _isLagDue, 1) == 0)
        {
            _lagging.AddOnPool(RenewAsync);
        }
    }

    private void TakeLag(WorkerId worker)
    {
        if (_presence.NoteOf(worker) is { } note)
        {
            _exchange.TakeLag(worker, new(note.Overdue, note.Fetches == true));
        }
    }

    private async Task RenewAsync(CancellationToken stopping)
    {
        using var held = await _membership.EnterAsync(stopping);
        Interlocked.Exchange(ref _isLagDue, 0);
        if (_note is { } note)
        {
            await AnnounceAsync(note, stopping);
        }
    }

    // The worker is subscribed before its note says so.
    private async Task AnnounceAsync(HereNote note, CancellationToken cancellationToken)
    {
        var lag = _exchange.Lag;
        if (lag.Fetches)
        {
            _roleTopic.Leave();
        }
        else
        {
            await _roleTopic.ReturnAsync(cancellationToken);
        }

        var whole = note with { Overdue = lag.Overdue, Fetches = lag.Fetches ? true : null, Bridged = _session.IsBridged ? true : null };
        await _notes.AnnounceAsync(whole, cancellationToken);
    }
}
