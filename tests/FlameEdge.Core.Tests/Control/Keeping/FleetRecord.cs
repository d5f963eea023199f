using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Testing.Simulation;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Control.Keeping;

/// <summary>The simulation's own record of a fleet's problems and models. The controller must publish the same.</summary>
internal sealed class FleetRecord(SimulatedFleet fleet)
{
    /// <summary>The gateways that have lost their power, and were neither drained nor replaced.</summary>
    public HashSet<Device> Lost { get; } = [];

    /// <summary>The gateways that an operator has stopped or drained.</summary>
    public HashSet<Device> Excused { get; } = [];

    /// <summary>The versions that an operator has withdrawn.</summary>
    public HashSet<string> Withdrawn { get; } = [];

    /// <summary>The groups whose last finished trial had no vote.</summary>
    public HashSet<string?> WithoutVote { get; set; } = [];

    /// <summary>The trial of a restored backup, if its week is over. It ends at once, so only its own gateways have a vote.</summary>
    public JobTrial? ExpiredTrial { get; set; }

    private IReadOnlyList<JobVersion> Versions => fleet.Status?.Versions ?? [];

    /// <summary>Notes the trials that have ended. Call it after each event.</summary>
    public void NoteTrials()
    {
        foreach (var newest in Versions.Where(static one => one.State != VersionState.Unfinished).DistinctBy(static one => one.Group))
        {
            if (newest.State == VersionState.Refused && !VotersAgainst(newest.Name).Any())
            {
                WithoutVote.Add(newest.Group);
            }
            else if (newest.State != VersionState.Trial)
            {
                WithoutVote.Remove(newest.Group);
            }
        }
    }

    /// <summary>Lets two minutes pass, and compares.</summary>
    public void RequireTruth()
    {
        fleet.Pass(TimeSpan.FromMinutes(2));
        NoteTrials();
        var connected = fleet.Devices.FindAll(static device => device.IsOn);
        var shown = $"[{string.Join(", ", Versions.Select(static one => $"{one.Group} {one.Name} {one.State} {one.Gateways}"))}]\n{fleet}";
        foreach (var version in Versions)
        {
            var users = connected.FindAll(device => NameOf(device.Monitor?.Used) == version.Name);
            Assert.True((version.Gateways ?? 0) == users.Count, $"{version.Name} is in use on {users.Count} gateways: {shown}");
            Assert.False(Withdrawn.Contains(version.Name) && VersionLedger.IsUsable(version), $"{version.Name} is back: {shown}");
        }

        var rejected = Versions.Where(static one => !VersionLedger.IsUsable(one)).Select(static one => one.Name).Union(Withdrawn).ToList();
        foreach (var device in connected.Where(IsFollower))
        {
            var held = new[] { NameOf(device.Monitor?.Used), device.Monitor?.Report?.Trial?.Model }.OfType<string>();
            Assert.False(held.Intersect(rejected).Any(), $"{device.Name} uses or tries a rejected version: {shown}");
            Assert.True(held.Any() || CurrentOf(device) is null, $"{device.Name} has no model: {shown}");
        }

        var expected = string.Join(", ", Problems().Order(StringComparer.Ordinal));
        var listed = string.Join(
            ", ",
            fleet.Problems?.Problems.Select(static one => $"{one.Kind} {one.Agent}").Order(StringComparer.Ordinal)
                ?? Enumerable.Repeat("no list", 1)
        );
        Assert.True(expected == listed, $"The problems are '{expected}', and the list has '{listed}': {shown}");
    }

    private static bool IsFollower(Device device) => device.Model is { Version: null };

    private static string? NameOf(string? hash) => hash is null ? null : LearnedModelName.Of(SimulatedFleet.Job, hash);

    private IEnumerable<string> VotersAgainst(string version) =>
        from refusal in fleet.RefusedModels
        where NameOf(refusal.Hash) == version && (ExpiredTrial?.Model != version || ExpiredTrial.Agents.Contains(refusal.Device))
        select refusal.Device;

    private string? CurrentOf(Device device) =>
        Versions
            .Where(one => one.State == VersionState.Current && (one.Group ?? device.Hall) == device.Hall)
            .MaxBy(static one => one.Time)
            ?.Name;

    private IEnumerable<string> Problems()
    {
        foreach (var device in Lost)
        {
            yield return $"{ProblemKinds.Lost} {device.Name}";
        }

        foreach (
            var device in fleet
                .Devices.Where(IsFollower)
                .Except(Excused)
                .Where(device => device.RefusedModels.Any(hash => NameOf(hash) == CurrentOf(device)))
        )
        {
            yield return $"{ProblemKinds.RefusedModel} {device.Name}";
        }

        foreach (var device in fleet.Devices.Where(IsFollower).Except(Excused).Where(static device => device.HasNoModel))
        {
            if (
                Versions.Where(one => (one.Group ?? device.Hall) == device.Hall && one.State != VersionState.Unfinished).ToList()
                    is [_, ..] own
                && !own.Exists(VersionLedger.IsUsable)
            )
            {
                yield return $"{ProblemKinds.UnusableModel} {device.Name}";
            }
        }

        if (WithoutVote.Count > 0)
        {
            yield return $"{ProblemKinds.NoVote} ";
        }

        if (fleet.Status?.State == JobPhase.Failed)
        {
            yield return $"{ProblemKinds.FailedJob} ";
        }
    }
}
