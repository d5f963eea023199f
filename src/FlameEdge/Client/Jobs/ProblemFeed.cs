using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Standby;
using FlameEdge.Topology;

namespace FlameEdge.Client.Jobs;

/// <summary>Follows the problems of a fleet through takeovers. It needs no more than the rights of a person, and asks nothing.</summary>
internal static class ProblemFeed
{
    private static readonly BulletinTopic[] s_births =
    [
        StandbyTopics.Active,
        BulletinTopic.OfFleet(new(ControllerOptions.UsualName), BulletinKind.Birth),
    ];

    /// <summary>Streams a reading after each message, until cancelled.</summary>
    /// <param name="isNamed">True to stay with the session's controller.</param>
    public static async IAsyncEnumerable<ProblemReading> WatchAsync(
        OperatorSession session,
        bool isNamed,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        Dictionary<BulletinTopic, Bulletin> notices = [];
        var controller = session.Controller;
        while (true)
        {
            var watched = controller;
            BulletinTopic[] topics = [.. ProblemReading.TopicsOf(watched).Union(s_births)];
            await foreach (var notice in session.WatchAsync(topics, cancellationToken).ConfigureAwait(false))
            {
                notices[notice.Topic] = notice;
                var reading = new ProblemReading(notices, watched, session.Senders);
                controller = isNamed ? watched : InCharge(reading.List, notices, session.Senders) ?? watched;
                if (controller != watched)
                {
                    notices.Remove(BulletinTopic.OfFleet(watched, BulletinKind.Alive));
                    break;
                }

                yield return reading;
            }

            if (controller == watched)
            {
                yield break;
            }
        }
    }

    // The list of the former controller stays until the one that has taken over publishes its own.
    private static AgentId? InCharge(ProblemList? list, Dictionary<BulletinTopic, Bulletin> notices, SenderRules senders)
    {
        var name = list?.Controller;
        var epoch = list?.Epoch ?? 0;
        foreach (var notice in s_births.Select(topic => notices.GetValueOrDefault(topic)).OfType<Bulletin>())
        {
            if (
                FleetJson.Read(notice.Json.Span, FleetJson.Default.ControllerBirth) is { } birth
                && birth.Epoch > epoch
                && SafeName.IsSafe(birth.Controller)
                && senders.MayControl(birth.Controller)
            )
            {
                name = birth.Controller;
                epoch = birth.Epoch;
            }
        }

        return name is null ? null : new AgentId(name);
    }
}
