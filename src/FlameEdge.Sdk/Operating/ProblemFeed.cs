using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Standby;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Operating;

/// <summary>Follows the problems of a fleet through takeovers. It needs no more than the rights of a person, and asks nothing.</summary>
internal static class ProblemFeed
{
    /// <summary>Streams a reading after each message, until cancelled.</summary>
    /// <param name="isNamed">True to stay with the session's controller.</param>
    public static async IAsyncEnumerable<ProblemReading> WatchAsync(
        OperatorSession session,
        bool isNamed,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var usualBirth = BulletinTopic.OfFleet(new(ControllerOptions.UsualName), BulletinKind.Birth);
        Dictionary<BulletinTopic, Bulletin> notices = [];
        var controller = session.Controller;
        while (true)
        {
            var watched = controller;
            BulletinTopic[] topics = [.. ProblemReading.TopicsOf(watched).Union([StandbyTopics.Active, usualBirth])];
            await foreach (var notice in session.WatchAsync(topics, cancellationToken).ConfigureAwait(false))
            {
                notices[notice.Topic] = notice;
                var reading = new ProblemReading(notices, watched, session.Senders);
                controller = isNamed ? watched : InCharge(reading.List) ?? watched;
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

        // A controller up to 0.4.0 that takes over leaves the list of the former one.
        AgentId? InCharge(ProblemList? list) =>
            new[] { StandbyTopics.Active, usualBirth }
                .Select(topic => notices.GetValueOrDefault(topic))
                .Select(static notice => notice is null ? null : FleetJson.Read(notice.Json.Span, FleetJson.Default.ControllerBirth))
                .Select(static birth => (birth?.Controller, birth?.Epoch))
                .Prepend((list?.Controller, list?.Epoch))
                .Where(claim => claim is { Controller: { } name, Epoch: > 0 } && SafeName.IsSafe(name) && session.Senders.MayControl(name))
                .OrderByDescending(static claim => claim.Epoch)
                .FirstOrDefault()
                .Controller
                is { } highest
                ? new AgentId(highest)
                : null;
    }
}
