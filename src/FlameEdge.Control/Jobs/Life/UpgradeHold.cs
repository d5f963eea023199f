using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Diagnostics;

namespace FlameEdge.Control.Jobs.Life;

/// <summary>Makes a job wait while one of its workers is on an agent with another protocol number.</summary>
internal sealed class UpgradeHold(JobRecord record)
{
    /// <summary>What the job waits for; null if it does not wait.</summary>
    public string? Reason { get; private set; }

    /// <summary>True while all workers must stay on their agents.</summary>
    public bool IsOn => Reason is not null;

    /// <summary>True while all workers must pause. A live site has no rounds, and runs on, because its monitor uses its model.</summary>
    public bool Pauses => IsOn && !JobText.IsLive(record.Text);

    /// <summary>When <c>fleet.patience</c> began; null while the job waits for an upgrade.</summary>
    public DateTimeOffset? PatienceSince =>
        record.HeldUntil == DateTimeOffset.MaxValue ? null
        : record.HeldUntil > record.Submitted ? record.HeldUntil
        : record.Submitted;

    /// <summary>Follows the agents' births. An agent that is away counts with its last one, because it may be in its upgrade.</summary>
    public void Follow(FleetView fleet, Moment now)
    {
        var others = record
            .Workers.Select(worker => worker.Agent is { } name ? fleet.Find(name) : null)
            .OfType<SeenAgent>()
            .Where(static agent => agent.IsOfOtherRelease)
            .Distinct()
            .ToList();
        var older = others.Exists(static agent => agent.Birth?.Protocol > Protocol.Number)
            ? "the controller"
            : ShortList.Of(others.Select(static agent => agent.Name).Order(StringComparer.Ordinal), most: 8);
        Reason = others is [] ? null : $"upgrade {older}: different releases do not train together. The job then goes on by itself";

        // A job that has not started may need such an agent.
        var waits =
            IsOn || (record.Document is null && fleet.Agents.Any(static agent => agent is { IsOfOtherRelease: true, IsDraining: false }));
        record.HeldUntil =
            waits ? DateTimeOffset.MaxValue
            : record.HeldUntil > now.World ? now.World
            : record.HeldUntil;
    }
}
