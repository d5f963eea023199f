using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Repairing;

namespace FlameEdge.Control.Jobs.Problems;

/// <summary>Publishes the list of problems when it changes, and repeats it while the broker shows another one.</summary>
/// <remarks>All controllers share the topic. One that returns after a takeover publishes its old list before it stops.</remarks>
internal sealed class ProblemPoster(ControllerParts parts)
{
    private IReadOnlyList<FleetProblem>? _open;
    private ProblemList? _posted;
    private ProblemList? _shown;
    private RepeatPace? _pace;

    private bool IsShown => (_shown?.Session, _shown?.Revision) == (_posted?.Session, _posted?.Revision);

    /// <summary>Reads the topic until cancelled.</summary>
    public async Task WatchAsync(CancellationToken cancellationToken)
    {
        await foreach (var notice in parts.Bulletin.WatchAsync(ProblemList.Topic, cancellationToken))
        {
            await parts.Inbox.PostQuietAsync(_ => Take(notice), cancellationToken);
        }
    }

    /// <summary>Adds the list to the messages of a review, if that is due.</summary>
    public void Follow(Moment now, Effects effects)
    {
        var book = parts.Problems;
        if (_posted is null || _posted.Epoch != parts.Core.Epoch || (!book.IsUnsaved && !ReferenceEquals(_open, book.Open)))
        {
            _open = book.Open;
            _pace = new(now.Own + RepeatPace.Patience);
            Post(effects);
        }
        else if (IsShown)
        {
            _pace = null;
        }
        else if (now.Own >= (_pace ??= new(now.Own + TimeSpan.FromSeconds(1))).Next)
        {
            if (_pace.Count == 2)
            {
                effects.Warnings.Add(
                    "the broker does not show the list of problems. Write the access rights again with `flame-edge topology acl`"
                );
            }

            _pace.NoteRepeat(now.Own);
            effects.Notices.Add((ProblemList.Topic, FleetJson.Write(_posted, FleetJson.Default.ProblemList)));
        }

        if (_pace is { } pace)
        {
            effects.Due(pace.Next - now.Own);
        }
    }

    private void Take(Bulletin notice)
    {
        _shown = FleetJson.Read(notice.Json.Span, FleetJson.Default.ProblemList);
        if (IsShown)
        {
            _pace = null;
        }
        else if (_pace is null)
        {
            parts.Inbox.AskForReview();
        }
    }

    private void Post(Effects effects)
    {
        var open = parts.Problems.Open;
        var listed = ProblemChoice.Of(open);
        _posted = new()
        {
            Controller = parts.Options.Name,
            Epoch = parts.Core.Epoch,
            Session = parts.Options.Session,
            Revision = (_posted?.Revision ?? 0) + 1,
            Count = open.Count,
            Problems = listed,
            More = ProblemChoice.Rest(open, listed),
        };
        effects.Notices.Add((ProblemList.Topic, FleetJson.Write(_posted, FleetJson.Default.ProblemList)));
    }
}
