using FlameEdge.Agent;
using FlameEdge.Channels;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Operating;

/// <summary>The lines of <c>doctor</c> about standby controllers.</summary>
internal static class StandbyFindings
{
    /// <summary>A line for each standby controller in the births and heartbeats of a fleet.</summary>
    public static IEnumerable<Finding> Of(IReadOnlyCollection<Bulletin> notices)
    {
        var lost = FleetReading.Lost(notices).ToHashSet(StringComparer.Ordinal);
        return from notice in notices
            where notice.Topic.Kind == BulletinKind.Birth && notice.Json.Span.IndexOf("\"standby\""u8) >= 0
            let birth = FleetJson.Read(notice.Json.Span, FleetJson.Default.ControllerBirth)
            where birth is { Standby: true } && birth.Controller == notice.Topic.Agent?.Value
            select Of(birth, lost.Contains(birth.Controller));
    }

    private static Finding Of(ControllerBirth standby, bool isLost)
    {
        var what = $"standby {PlainText.Of(standby.Controller)}";
        return isLost ? new(true, what, "is away, and cannot take over") { IsNote = true }
            : standby.Copy is null
                ? new(false, what, "has no copy of the active controller's state; its log has the reason", ExitCode.BadState)
            : new(true, what, "has a copy of the active controller's state");
    }
}
