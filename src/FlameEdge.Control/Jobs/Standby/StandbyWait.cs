using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Listening;
using FlameEdge.Diagnostics;
using FlameEdge.Waiting;

namespace FlameEdge.Control.Jobs.Standby;

/// <summary>Runs a standby until it takes over. The standby reads all messages and copies the state, but decides nothing.</summary>
internal sealed class StandbyWait
{
    private static readonly TimeSpan s_checkInterval = TimeSpan.FromMilliseconds(250);

    private readonly ControllerParts _parts;
    private readonly StateCopy _copy;
    private readonly CopyFetcher _fetcher;
    private string? _reported;

    public StandbyWait(ControllerParts parts, IChannelBackend channels)
    {
        _parts = parts;
        _copy = new(parts.State);
        _fetcher = new(parts, channels, _copy);
    }

    private SeenControllers Others => _parts.Core.Controllers;

    private TimeSpan Now => _parts.Inbox.Now.Own;

    /// <summary>Returns when this controller is to take over.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await _copy.OpenAsync(cancellationToken);
        await _fetcher.AnnounceAsync(cancellationToken);
        _parts.Log.LogStandby(_parts.Options.Name, SeenControllers.Silence.TotalSeconds);
        await using var beats = new TaskGroup(_parts.Inbox.Fail, cancellationToken);
        beats.Add(BeatAsync);
        while (!await FollowAsync(Others.Active, cancellationToken))
        {
            // Another controller is active.
        }

        var why = Others.Active is { } former ? $"'{former.Controller}' does not answer" : "no controller is active";
        _parts.Log.LogTakesOver(_parts.Options.Name, why);
    }

    // Returns true if this standby must take over, and false once another run of a controller is active.
    private async Task<bool> FollowAsync(ControllerBirth? active, CancellationToken cancellationToken)
    {
        await using var copying = new TaskGroup(_parts.Inbox.Fail, cancellationToken);
        var since = Now;
        _fetcher.Want(null);
        if (active is not null)
        {
            copying.AddOnPool(token => _fetcher.RunAsync(active.Controller, token));
        }

        while (Others.Active?.Session == active?.Session)
        {
            _fetcher.Want(Others.Active?.Copy);
            if (Others.IsActiveSilent(Now) && !IsNewerStandbyPresent)
            {
                if (HasNewestState || MayDiscardNewerState)
                {
                    return true;
                }

                var owner = (Successor ?? Others.Active) is { } known ? $"controller '{known.Controller}'" : "the controller that has it";
                Report(
                    "no controller answers this standby, but it does not take over: it has no copy of the newest state. "
                        + $"Start or upgrade {owner}. If that state is lost, start this one once with --take-over (TakeOver in a host)"
                );
            }
            else if (Others.Active is { Protocol: not Protocol.Number } other)
            {
                var older = Protocol.OlderOf($"'{other.Controller}'", other.Protocol, "this standby");
                Report($"the active controller is of another release, so this standby may get no copy of its state; upgrade {older}");
            }
            else if (Others.Active is { Copy: null } && Now - since > SeenControllers.Silence)
            {
                Report($"'{Others.Active.Controller}' offers no copy of its state; check its log and its policy");
            }

            await Deadline.TryAsync(s_checkInterval, _parts.Time, ReadAsync, cancellationToken);
        }

        return false;
    }

    // A standby with an empty folder must not take over if any epoch exists, even one that only agents report.
    private bool HasNewestState =>
        (_copy.Epoch >= (_copy.Epoch == 0 ? _parts.Core.Claims.Highest : _parts.Core.Claims.Proven) && Successor is null)
        || (Others.Active is { } active && active.Controller == _fetcher.Source && active.Epoch >= _parts.Core.Claims.Proven);

    // A successor that has restarted as a standby claims no epoch, so only its birth message may show its newer state.
    private ControllerBirth? Successor => Others.SuccessorsOf(_copy.Origin, _copy.Epoch, writer: null).FirstOrDefault();

    // After a power cut, the controller with the newest state starts as a standby too.
    private bool IsNewerStandbyPresent =>
        Others.SuccessorsOf(_copy.Origin, _copy.Epoch, _fetcher.Source ?? _copy.Writer).Any(other => Others.IsPresent(other, Now));

    // Only a person can know that the newer state is lost. An answer of an active controller shows that it is not.
    private bool MayDiscardNewerState => _parts.Options.TakeOver && !Others.HasActiveAnswered;

    private async Task ReadAsync(CancellationToken cancellationToken)
    {
        var offered = Others.Active?.Copy;
        while (Others.Active?.Copy == offered)
        {
            await _parts.Inbox.WaitAsync(cancellationToken);
            _parts.Inbox.RunNext();
        }
    }

    private async Task BeatAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                await _parts.Bulletin.PostAsync(_parts.OwnTopic(BulletinKind.Event), BrokerEcho.Beat(_parts.Options), cancellationToken);
            }
            catch (ChannelException)
            {
                // The connection logs the refusal. Without its echo the standby does not take over.
            }

            await Task.Delay(SeenControllers.Beat, _parts.Time, cancellationToken);
        }
    }

    private void Report(string why)
    {
        if (why != _reported)
        {
            _parts.Log.LogWarning(_reported = why);
        }
    }
}
