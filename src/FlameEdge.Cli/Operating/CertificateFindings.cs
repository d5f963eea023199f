using FlameEdge.Agent;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Mqtt.Renewal;

namespace FlameEdge.Cli.Operating;

/// <summary>The lines of <c>doctor</c> about certificates that expire soon or are not renewed.</summary>
internal static class CertificateFindings
{
    private const string Renew = "call `flame-edge identity renew`";

    /// <summary>Lines about the broker, the operator and the members; none in a fleet without certificates.</summary>
    /// <param name="session">The operator's connection.</param>
    /// <param name="notices">The fleet's retained messages. A member without a birth message was retired.</param>
    /// <param name="limit">The timeout for reading.</param>
    public static async Task<IReadOnlyList<Finding>> ReadAsync(
        MqttSession session,
        IEnumerable<Bulletin> notices,
        TimeSpan limit,
        CancellationToken cancellationToken
    )
    {
        if (session.Connects.Credentials.Life() is not { } own)
        {
            return [];
        }

        var names = notices
            .Where(notice => notice.Topic.Kind == BulletinKind.Birth && !notice.Json.IsEmpty)
            .Select(notice => $"{notice.Topic.Agent}")
            .ToHashSet();
        var board = new CertificateBoard(session);
        try
        {
            await board.ReadAsync(names, limit, cancellationToken);
        }
        catch (ChannelException error)
        {
            return [new(false, "certificates", error.Message, ExitCode.BrokerUnreachable)];
        }

        var now = session.Time.GetUtcNow();
        var members = board.Members.Where(member => names.Contains(member.Name)).ToList();
        var first = members is [var one, ..] ? $"; that of {one.Name} expires first, at {one.Life.Until.UtcDateTime:u}" : string.Empty;
        return
        [
            Of(session.Agent.Value, own, now),
            .. session.Connects.BrokerLife is { } broker ? [Of("the broker", broker, now)] : Array.Empty<Finding>(),
            new(true, "certificates", $"{members.Count} of {names.Count} agents and controllers report and renew theirs{first}"),
            .. members.Where(member => member.Problem is not null || member.Life.EndsSoon(now)).Select(member => Of(member, now)),
        ];
    }

    private static Finding Of(string name, CertificateLife life, DateTimeOffset now) =>
        life.EndsSoon(now)
            ? new(false, $"certificate of {name}", $"ends at {life.Until.UtcDateTime:u}; {Renew}", ExitCode.BadState)
            : new(true, $"certificate of {name}", $"valid until {life.Until.UtcDateTime:u}");

    private static Finding Of(MemberCertificate member, DateTimeOffset now)
    {
        var end = $"{member.Life.Until.UtcDateTime:u}";
        var text =
            member.Life.Until < now ? $"expired at {end}; give it a new one with `flame-edge identity rotate {member.Name}`"
            : member.Problem is { } problem ? $"ends at {end}, and is not renewed: {problem}"
            : member.IsAsking ? $"ends at {end}, and its request waits; {Renew}"
            : $"ends at {end}, and it has not asked for a new one; start it before then";
        return new(false, $"certificate of {member.Name}", text, ExitCode.BadState);
    }
}
