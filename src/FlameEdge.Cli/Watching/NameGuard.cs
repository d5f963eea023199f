using System.Globalization;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Watching;

/// <summary>Finds another running gateway with this one's name, as after a folder was copied, and decides which one yields.</summary>
/// <remarks>
/// A gateway posts its rank at its start and after each reconnect, and answers a weaker rank with its own. These messages are not
/// retained, so a former run of the same gateway is never taken for another one.
/// </remarks>
internal sealed class NameGuard(GatewayName name, TimeProvider time)
{
    private const string Claim = "name ";

    // Another gateway has about a second to answer, and longer if the broker is slow.
    private const int Echoes = 4;
    private static readonly TimeSpan s_repeat = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan s_reconnectCheck = TimeSpan.FromSeconds(1);

    // The agent must start although the fleet's broker is away.
    private static readonly TimeSpan s_longestCheck = TimeSpan.FromSeconds(4);

    private readonly BulletinTopic _topic = BulletinTopic.OfFleet(new(name.Text), BulletinKind.Event);
    private readonly string _run = string.Create(CultureInfo.InvariantCulture, $"{time.GetUtcNow().UtcTicks:D19}-{Guid.NewGuid():n}");
    private volatile bool _isRunning;
    private volatile bool _mustYield;

    /// <summary>True once another gateway has the better right to the name.</summary>
    public bool MustYield => _mustYield;

    // The rank that sorts first keeps the name: a person's name, then a running agent, then the earlier start.
    private string Rank => $"{Claim}{(name.IsChosen ? 1 : 0)}{(_isRunning ? 0 : 1)} {_run}";

    /// <summary>Asks before the agent starts, because it would push another agent of this name off the broker.</summary>
    public async Task CheckAsync(MqttOptions mqtt, CancellationToken cancellationToken)
    {
        try
        {
            await Deadline.TryAsync(s_longestCheck, time, AskAsync, cancellationToken);
        }
        catch (ChannelException)
        {
            // The agent reports what is wrong with the broker.
        }

        async Task AskAsync(CancellationToken token)
        {
            await using var visit = await Gateway.VisitAsync(mqtt, time, token);
            await TalkAsync(visit.Session, Echoes, token);
        }
    }

    /// <summary>Defends the name while the agent runs. Completes only if this gateway must yield.</summary>
    /// <param name="session">A session under another name than the agent's.</param>
    public async Task RunAsync(MqttSession session, CancellationToken cancellationToken)
    {
        _isRunning = true;
        try
        {
            await TalkAsync(session, echoes: null, cancellationToken);
        }
        catch (ChannelException)
        {
            // The broker forbids these messages. The agent itself reports a second agent of its name.
            await Task.Delay(Timeout.InfiniteTimeSpan, time, cancellationToken);
        }
    }

    private Task TalkAsync(MqttSession session, int? echoes, CancellationToken cancellationToken) =>
        TaskGroup.RunAsync(cancellationToken, token => ListenAsync(session, echoes, token), token => AnnounceAsync(session, token));

    private async Task ListenAsync(MqttSession session, int? echoes, CancellationToken cancellationToken)
    {
        await foreach (var notice in session.Bulletin.WatchAsync(_topic, cancellationToken))
        {
            var rank = FleetJson.Read(notice.Json.Span, FleetJson.Default.FleetQuestion)?.Ask;
            if (rank?.StartsWith(Claim, StringComparison.Ordinal) is not true)
            {
                continue;
            }

            var isOwn = rank.EndsWith(_run, StringComparison.Ordinal);
            var isWeaker = !isOwn && string.CompareOrdinal(rank, Rank) > 0;
            _mustYield = !isOwn && !isWeaker && name.IsChosen;
            if (_mustYield || (isOwn && --echoes == 0))
            {
                return;
            }

            await (isWeaker ? PostAsync(session, cancellationToken) : Task.CompletedTask);
        }
    }

    // One more than the echoes, because the first may overtake the subscription.
    private async Task AnnounceAsync(MqttSession session, CancellationToken cancellationToken)
    {
        while (true)
        {
            var connection = session.Control.ConnectionNumber;
            for (var posted = 0; posted <= Echoes; posted++)
            {
                await PostAsync(session, cancellationToken);
                await Task.Delay(s_repeat, time, cancellationToken);
            }

            while (session.Control.ConnectionNumber == connection)
            {
                await Task.Delay(s_reconnectCheck, time, cancellationToken);
            }
        }
    }

    private Task PostAsync(MqttSession session, CancellationToken cancellationToken) =>
        session.Bulletin.PostAsync(
            _topic,
            FleetJson.Write(new FleetQuestion { Ask = Rank }, FleetJson.Default.FleetQuestion),
            cancellationToken
        );
}
