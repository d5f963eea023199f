using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Fleet;

namespace FlameEdge.View.Agents;

/// <summary>The latest messages of one sender. Controllers and tools have no agent birth message.</summary>
/// <param name="Name">The sender.</param>
internal sealed record AgentNotices(string Name)
{
    /// <summary>The maximum number of log lines that the page shows for an agent.</summary>
    public const int MaxLines = 20;

    private const int LongestLine = 500;

    public AgentBirth? Birth { get; init; }

    public AgentState? State { get; init; }

    public AliveNote? Alive { get; init; }

    /// <summary>True if it has not reported since this program's reconnect.</summary>
    public bool IsInDoubt { get; init; }

    /// <summary>True if the controller has listed it as lost, and no alive message has come since.</summary>
    public bool IsListedAsLost { get; init; }

    /// <summary>True if the controller gives it no work.</summary>
    public bool IsDrained { get; init; }

    /// <summary>The last lines that came as events, the oldest first.</summary>
    public IReadOnlyList<LogRow> Events { get; init; } = [];

    /// <summary>Returns a copy that includes a new message. A message under another agent's name counts as missing.</summary>
    /// <param name="notice">The message.</param>
    /// <param name="now">The time of an event that has none.</param>
    public AgentNotices With(Bulletin notice, DateTimeOffset now)
    {
        var json = notice.Json.Span;
        return notice.Topic.Kind switch
        {
            BulletinKind.Birth => this with
            {
                Birth = FleetJson.Read(json, FleetJson.Default.AgentBirth) is { } birth && birth.Agent == Name ? birth : null,
            },
            BulletinKind.State => this with
            {
                State = FleetJson.Read(json, FleetJson.Default.AgentState) is { } state && state.Agent == Name ? state : null,
            },
            BulletinKind.Alive => this with { Alive = PresenceJson.ReadAlive(json), IsInDoubt = notice.IsInDoubt, IsListedAsLost = false },
            _ => LineOf(notice, now) is { } line ? this with { Events = [.. Events.TakeLast(MaxLines - 1), line] } : this,
        };
    }

    private static LogRow? LineOf(Bulletin notice, DateTimeOffset now)
    {
        var agentEvent = FleetJson.Read(notice.Json.Span, FleetJson.Default.AgentEvent);
        var text = agentEvent switch
        {
            { Event: "log" or "refused", Text: { } line } => line,
            { Event: "dropped", Count: { } count } => FormattableString.Invariant($"{count} lines were left out"),
            _ => null,
        };
        if (text is null)
        {
            return null;
        }

        var whole = notice.Topic.Job is { } job ? $"{job.Value}: {text}" : text;
        var isProblem = agentEvent is { Level: "warning" or "error" or "critical" };
        return new(StatusReading.TimeOf(notice) ?? now, whole[..Math.Min(whole.Length, LongestLine)], isProblem);
    }
}
