using System.Globalization;
using System.Text;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;

namespace FlameEdge.Control.Jobs.Listening;

/// <summary>A message of the controller to itself, before it acts on a lost agent. It proves that the broker still delivers.</summary>
internal sealed class BrokerEcho(ControllerParts parts)
{
    private static readonly TimeSpan s_repeatAfter = TimeSpan.FromSeconds(5);
    private int _number;
    private TimeSpan? _sentAt;

    private string Number => _number.ToString(CultureInfo.InvariantCulture);

    /// <summary>The heartbeat that a standby and the active controller send to each other.</summary>
    public static byte[] Beat(ControllerOptions options) => Encoding.ASCII.GetBytes($$"""{"echo":0,"session":"{{options.Session}}"}""");

    /// <summary>True for an echo of any controller.</summary>
    public static bool Is(ReadOnlySpan<byte> json) => json.IndexOf("\"echo\":"u8) >= 0;

    /// <summary>Sends an echo, unless a recent one has not returned yet.</summary>
    public void Send()
    {
        var now = parts.Inbox.Now.Own;
        if (now - _sentAt <= s_repeatAfter)
        {
            return;
        }

        _number++;
        _sentAt = now;
        var json = $$"""{"echo":{{Number}},"session":"{{parts.Options.Session}}"}""";
        parts.Outbox.Post(parts.OwnTopic(BulletinKind.Event), Encoding.ASCII.GetBytes(json));
    }

    /// <summary>Handles an event on the controller's own topic, which may be the pending echo.</summary>
    public void Take(ReadOnlySpan<byte> json)
    {
        if (
            _sentAt is { } sentAt
            && FleetJson.Read(json, FleetJson.Default.JsonObject) is { } echo
            && echo["session"]?.ToString() == parts.Options.Session
            && echo["echo"]?.ToString() == Number
        )
        {
            parts.Core.Fleet.Echoed(sentAt);
            _sentAt = null;
        }
    }

    /// <summary>Discards the pending echo, because an echo from before a reconnect proves nothing.</summary>
    public void Forget() => _sentAt = null;
}
