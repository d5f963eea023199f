using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Renewal;
using FlameEdge.Waiting;
using Microsoft.Extensions.Hosting;

namespace FlameEdge.View.Serving;

/// <summary>Watches the fleet's certificates and the page's own, and provides a warning if some expire soon.</summary>
internal sealed class CertificateWarning(FlameEdgeClient client, TimeProvider time) : BackgroundService
{
    private static readonly TimeSpan s_checkInterval = TimeSpan.FromSeconds(5);

    private volatile string? _text;

    /// <summary>The warning; null if no certificate expires soon.</summary>
    public string? Text => _text;

    /// <summary>Builds the warning for these certificates; null if none expires soon.</summary>
    public static string? Of(IEnumerable<MemberCertificate> members, DateTimeOffset now)
    {
        var ending = members.Where(member => member.Life.EndsSoon(now)).OrderBy(member => member.Life.Until).ToList();
        if (ending is not [var first, ..])
        {
            return null;
        }

        var names = ShortList.Of(ending.Select(member => member.Name));
        var verb = first.Life.Until < now ? "ended" : "ends";
        return $"Certificates need renewing: {names}. The first {verb} at {first.Life.Until.UtcDateTime:u}. "
            + "flame-edge doctor shows what to do.";
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // Retries silently, because the page already reports an unreachable broker.
        var retry = Retry.While<ChannelException>(static _ => true, s_checkInterval, time, static _ => Task.CompletedTask);
        var session = await retry.ExecuteAsync(async token => await client.OpenSessionAsync(token), stoppingToken);
        var board = new CertificateBoard(session);
        await TaskGroup.RunAsync(stoppingToken, token => WatchAsync(board, token), CheckAsync);

        async Task CheckAsync(CancellationToken token)
        {
            using var timer = new PeriodicTimer(s_checkInterval, time);
            do
            {
                MemberCertificate[] own = session.Connects.Credentials.Life() is { } life ? [new(session.Agent.Value, life)] : [];
                _text = Of([.. board.Members, .. own], time.GetUtcNow());
            } while (await timer.WaitForNextTickAsync(token));
        }
    }

    private async Task WatchAsync(CertificateBoard board, CancellationToken cancellationToken)
    {
        try
        {
            await board.WatchAsync(onRequest: null, cancellationToken);
        }
        catch (ChannelException)
        {
            // This login may only be allowed to read sensors. Its own certificate is still watched.
            await Task.Delay(Timeout.InfiniteTimeSpan, time, cancellationToken);
        }
    }
}
