using System.Security.Cryptography;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Federated.SecureAggregation;

/// <summary>Sends and receives the aggregator's messages of one secure attempt. The round's time starts when it is created.</summary>
/// <param name="inbox">The channel to the members.</param>
/// <param name="members">Records what members announce.</param>
/// <param name="attempt">Receives the members' messages.</param>
/// <param name="model">The round's model.</param>
/// <param name="deadline">How long the round may take.</param>
/// <param name="stopping">Ends all sends.</param>
internal sealed partial class SecureExchange(
    RoleContext context,
    ChannelInbox inbox,
    CohortMembers members,
    SecureAttempt attempt,
    OutgoingModel model,
    TimeSpan deadline,
    CancellationToken stopping
) : IAsyncDisposable
{
    private readonly BackgroundSends _sends = new(inbox.Source, context.Time, context.Logger, stopping);
    private readonly RoundClock _clock = new(context, deadline);

    private RoundTerms Terms => attempt.Round.Terms;

    /// <summary>Sends the first step and the model to all members that are online.</summary>
    public void InviteAll()
    {
        foreach (var worker in inbox.Present.Keys.Where(attempt.Has))
        {
            Invite(worker);
        }
    }

    /// <summary>Sends a step to members.</summary>
    public void Send(SecureMessage message, IEnumerable<WorkerId> to)
    {
        foreach (var worker in to.ToList())
        {
            Send(worker, message.In(Terms.Round));
        }
    }

    /// <summary>Sends a verdict to each member that was counted.</summary>
    public void SendVerdicts()
    {
        var head = FederatedJson.Write(new VerdictHead("counted", null), FederatedJson.Default.VerdictHead);
        foreach (var update in attempt.Round.Counted)
        {
            Send(
                new WorkerId(update.Member),
                new Message
                {
                    Kind = MessageKind.Verdict,
                    Round = Terms.Round,
                    Head = head,
                }
            );
        }
    }

    /// <summary>Handles events until a step is done, or until <paramref name="share"/> of the round's time is over.</summary>
    public async Task ReceiveUntilAsync(Func<bool> isDone, double share, CancellationToken cancellationToken)
    {
        var limit = _clock.Deadline * share;
        while (!isDone() && _clock.Counted < limit)
        {
            var expected = attempt.Round.Cohort.Count;
            context.Observer.RoundProgress(context.Worker.Id, Terms.Round, inbox.Present.Count, attempt.WithUpdate.Count, expected);
            if (await inbox.NextAsync(limit - _clock.Counted, cancellationToken) is { } item)
            {
                Handle(item);
            }
        }
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _sends.DisposeAsync();

    private void Invite(WorkerId worker)
    {
        attempt.Round.Sent(model.Whole.Value.Length);
        var head = FederatedJson.Write(Terms.Head(_clock.Left, null), FederatedJson.Default.ModelHead);
        Send(worker, attempt.Begin().In(Terms.Round));
        Send(
            worker,
            new Message
            {
                Kind = MessageKind.Model,
                Round = Terms.Round,
                Head = head,
                Body = model.Whole.Value,
            }
        );
    }

    private void Send(WorkerId worker, Message message) =>
        _sends.Send(
            worker,
            () => message,
            () => inbox.Source.Peers.Any(peer => peer.Worker == worker),
            refusal =>
                inbox.NoteRefusal(
                    worker,
                    refusal,
                    spare: attempt.Round.Cohort.Count - context.Job.Rounds.QuorumOf(attempt.Round.Cohort.Count)
                )
        );

    private void Handle(ChannelEvent item)
    {
        members.Note(item);
        attempt.Round.Saw(item.Worker);
        switch (item)
        {
            case PeerJoined when attempt.IsOpen && attempt.Has(item.Worker):
                Invite(item.Worker);
                break;
            case PeerJoined or PeerLeft:
                // The member's secrets were lost with its process.
                attempt.Lose(item.Worker);
                break;
            case MessageArrived arrived:
                using (arrived)
                {
                    Take(arrived);
                }

                break;
        }
    }

    private void Take(MessageArrived arrived)
    {
        try
        {
            if (arrived.Message.Kind == MessageKind.Secure)
            {
                attempt.Take(arrived.Worker, SecureMessage.Of(arrived.Message));
            }
            else if (arrived.Message.Kind == MessageKind.Update)
            {
                attempt.Add(arrived.Worker, arrived.Message);
            }
        }
        catch (Exception error) when (error is PayloadException or CryptographicException)
        {
            attempt.Round.Refuse(arrived.Worker, error.Message);
            attempt.Lose(arrived.Worker);
            LogRefused(context.Logger, context.Worker.Id, Terms.Round, arrived.Worker, error.Message);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Self} refused round {Round} of {Worker}: {Reason}")]
    private static partial void LogRefused(ILogger logger, WorkerId self, int round, WorkerId worker, string reason);
}
