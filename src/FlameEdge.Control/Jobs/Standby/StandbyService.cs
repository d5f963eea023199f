using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Listening;
using FlameEdge.Diagnostics;

namespace FlameEdge.Control.Jobs.Standby;

/// <summary>Serves the standbys of the active controller after each review. Without a standby, it sends nothing.</summary>
internal sealed class StandbyService(ControllerParts parts, IChannelBackend channels) : IAsyncDisposable
{
    private readonly HeldAnswers _answers = new(parts.Core, parts.Options.Name);
    private int _ended;

    public CopyServer Copies { get; } = new(parts, channels);

    private ControllerCore Core => parts.Core;

    /// <summary>Notes the last request of each stored job, so that only later ones wait for a copy.</summary>
    public void Begin() => _answers.TakeRequested();

    /// <summary>
    /// Offers the state that a review has stored to standbys, and adjusts the review's messages. Call it before they are published.
    /// </summary>
    public async Task FollowAsync(Effects effects, CancellationToken cancellationToken)
    {
        Copies.Note(effects.Changes);
        var requested = _answers.TakeRequested();
        var before = Copies.Number;
        var ended = Core.Lives.Values.Count(static life => life.IsOver);
        try
        {
            await Copies.OfferAsync(isUrgent: requested.Count > 0 || ended != _ended, effects, cancellationToken);
        }
        catch (ChannelException error)
        {
            effects.Warnings.Add($"standbys get no copy: {error.Message}. Write the access rights again, and restart this controller");
        }

        _ended = ended;
        var now = parts.Inbox.Now.Own;
        foreach (var job in Core.Controllers.Standbys.Any() ? requested : [])
        {
            _answers.Hold(job, before + 1, now);
        }

        _answers.Sort(effects, Copies.Copied, now);
        if (Core.Controllers.OwesEcho)
        {
            Core.Controllers.OwesEcho = false;
            effects.Notices.Insert(0, (parts.OwnTopic(BulletinKind.Event), BrokerEcho.Beat(parts.Options)));
        }

        // Tools find a controller with the default name by its own birth message.
        if (Core.Controllers.IsPaired && Core.NamedEpoch != Core.Epoch && parts.Options.Name != ControllerOptions.UsualName)
        {
            Core.NamedEpoch = Core.Epoch;
            effects.Notices.Insert(0, (StandbyTopics.Active, FleetJson.Write(parts.Birth(), FleetJson.Default.ControllerBirth)));
        }
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => Copies.DisposeAsync();
}
