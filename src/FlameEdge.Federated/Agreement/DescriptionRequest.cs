using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Models.Description;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Federated.Agreement;

/// <summary>
/// The lower side of an agreement. It reports on the data of this worker or its group, and waits for the common description.
/// </summary>
internal sealed class DescriptionRequest(AgreeingChannel channel, RoundSpec rounds, TimeProvider time, ILogger logger) : IAsyncDisposable
{
    // A report or its answer may be lost when a connection breaks. Both are small, so the report is sent again.
    private static readonly TimeSpan s_repeatAfter = TimeSpan.FromSeconds(10);
    private readonly BackgroundSends _sends = new(channel, time, logger, CancellationToken.None);

    /// <summary>Asks until there is an answer.</summary>
    /// <returns>The answer; null if the workers above do not support descriptions, or the job is over.</returns>
    /// <exception cref="JobFailedException">
    /// No worker above joins within <see cref="RoundSpec.Patience"/>, or it does not answer.
    /// </exception>
    public async Task<DataAnswer?> AskAsync(PeerCard card, IReadOnlyList<SourceReport> reports, CancellationToken cancellationToken)
    {
        await channel.JoinAsync(card, cancellationToken);
        var message = DataMessage.Of(reports);
        var start = time.GetTimestamp();
        var asked = long.MinValue;
        while (true)
        {
            if (channel.Peers.Count > 0 && !channel.Peers.Any(peer => peer.Card.Data == PeerCard.Agrees))
            {
                return null;
            }

            if (channel.Peers.Count > 0 && (asked == long.MinValue || time.GetElapsedTime(asked) >= s_repeatAfter))
            {
                asked = time.GetTimestamp();
                foreach (var peer in channel.Peers.Where(peer => peer.Card.Data == PeerCard.Agrees))
                {
                    Send(peer, message);
                }

                CrashPoint.Reach("data-asked");
            }

            ThrowIfTimedOut(time.GetElapsedTime(start));
            switch (await channel.NextAsync(s_repeatAfter, cancellationToken))
            {
                case MessageArrived arrived when DataMessage.HeadOf(arrived.Message) is { Step: DataHead.Description } head:
                    using (arrived)
                    {
                        CrashPoint.Reach("data-answered");
                        ReportToNewcomers(message);
                        return new(arrived.Message.Body.ToArray(), head.Refused ?? DataAnswer.Own.Refused);
                    }

                case MessageArrived { Message.Kind: MessageKind.End } end:
                    channel.Hold(end);
                    return null;
                case PeerJoined joined:
                    channel.Hold(joined);
                    asked = long.MinValue;
                    break;
                case { } item:
                    channel.Hold(item);
                    break;
            }
        }
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _sends.DisposeAsync();

    // A worker that joins later may have lost the reports that its predecessor had.
    private void ReportToNewcomers(Message message) =>
        channel.Joined = peer =>
        {
            if (peer.Card.Data == PeerCard.Agrees)
            {
                Send(peer, message);
            }
        };

    private void Send(Peer peer, Message message) =>
        _sends.Send(
            peer.Worker,
            () => message,
            () => channel.Peers.Any(other => other.Worker == peer.Worker && other.Incarnation == peer.Incarnation)
        );

    private void ThrowIfTimedOut(TimeSpan waited)
    {
        var silence = (rounds.Deadline * 2) + rounds.Patience;
        if (channel.Peers.Count == 0 && waited > rounds.Patience)
        {
            throw new JobFailedException(
                $"{channel.Endpoint.Self} found no {channel.Endpoint.OtherRole} for {rounds.Patience.TotalSeconds:0} s. Start it, or raise rounds.patience."
            )
            {
                IsTimeout = true,
            };
        }

        if (waited > silence)
        {
            throw new JobFailedException(
                $"{channel.Endpoint.Self} waited {silence.TotalSeconds:0} s for its {channel.Endpoint.OtherRole} to send the job's classes and features"
            )
            {
                IsTimeout = true,
            };
        }
    }
}
