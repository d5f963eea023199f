using System.Collections.Concurrent;
using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Federated;
using FlameEdge.Testing.Simulation;

namespace FlameEdge.Tests.Control.Keeping;

/// <summary>Compares each list of versions that the right controller publishes with the one before it.</summary>
internal sealed class VersionLedger
{
    private const int Bound = 5;
    private readonly SimulatedStore _right;
    private readonly List<string> _faults = [];

    // By the time a list is published, the bound may have removed one of its versions.
    private readonly ConcurrentDictionary<string, byte[]> _everStored = new(StringComparer.Ordinal);
    private bool _isDeleted;

    public VersionLedger(SimulatedFleet fleet)
    {
        _right = fleet.ControllerState;
        _right.Stored = (hash, content) => _everStored[hash] = content;
        fleet.SummaryPosted = summary =>
        {
            // An exception would end the controller that posts.
            if (fleet.ControllerState == _right && Record.Exception(() => Take(summary)) is { } error)
            {
                _faults.Add($"{fleet.Now:c} {error.Message}");
            }
        };
    }

    /// <summary>The versions of all results, the newest of each first. Each has the hash that its predictor has or will have.</summary>
    public IReadOnlyList<JobVersion> Versions { get; private set; } = [];

    /// <summary>True if tools get a checkpoint that is no version: that of a run which is under way or unfinished.</summary>
    public bool OffersCheckpoint { get; private set; }

    /// <summary>True if an unfinished run is listed, and no usable version is newer.</summary>
    public bool ListsUnfinished { get; private set; }

    /// <summary>The predictors that are withdrawn, also those that the bound has removed.</summary>
    public HashSet<string?> Withdrawn { get; } = [];

    /// <summary>The predictors that a monitor has named by their version.</summary>
    public HashSet<string?> Pinned { get; } = [];

    public static bool IsUsable(JobVersion version) => version.State is VersionState.Current or VersionState.Accepted or VersionState.Trial;

    /// <summary>Lets all versions go when the job's summary is cleared.</summary>
    public void ExpectDeletion() => _isDeleted = true;

    /// <summary>The fleet must be at rest.</summary>
    public void RequireNoFault()
    {
        Assert.True(_faults.Count == 0, _faults.FirstOrDefault());
        foreach (var hash in Versions.SelectMany(static one => new[] { one.Document, one.Checkpoint }))
        {
            Assert.True(hash is not null && _right.Has(ContentEndpoint.Controller, hash), $"The content '{hash}' of [{this}] is gone.");
        }
    }

    public override string ToString() => TextOf(Versions);

    private static string TextOf(IEnumerable<JobVersion> versions) =>
        string.Join(", ", versions.Select(static version => $"{version.Group} {version.Predictor?[..8]} {version.State}".Trim()));

    private void Take(JobSummary? summary)
    {
        if (summary is null && _isDeleted)
        {
            _isDeleted = false;
            Versions = [];
            Withdrawn.Clear();
            return;
        }

        var results = summary?.Versions is { } hash ? FleetJson.Read(Read(hash), VersionJson.Default.JobVersionList)?.Results : null;
        var listed = results
            ?.SelectMany(static result => result.Versions)
            .Where(static one => one.State != VersionState.Unfinished)
            .ToList()
            ?? [];
        var offered = results?.Where(static result => result.HasModel).ToList() ?? [];
        OffersCheckpoint = offered.Exists(static result => result.Versions.All(one => one.Checkpoint != result.Checkpoint));
        var newest = results
            ?.SelectMany(static result => result.Versions)
            .Where(static one => IsUsable(one) || one.State == VersionState.Unfinished)
            .MaxBy(static one => one.Time);
        ListsUnfinished = newest?.State == VersionState.Unfinished;
        var before = Versions;
        Versions = listed.ConvertAll(version =>
            version with
            {
                Predictor = ContentExchange.HashOf(RunSnapshot.ModelOf(Read(version.Checkpoint)).Span),
            }
        );
        Withdrawn.UnionWith(Versions.Where(static one => one.State == VersionState.Withdrawn).Select(static one => one.Predictor));

        // A run may learn a withdrawn model again, which the controller sees only when it has built the predictor.
        Withdrawn.ExceptWith(listed.Where(IsUsable).Select(static one => one.Predictor));
        foreach (var result in before.GroupBy(static version => version.Group))
        {
            Compare([.. result], [.. Versions.Where(version => version.Group == result.Key)]);
            var counted = listed.FindAll(version => version.Group == result.Key && !Pinned.Contains(version.Predictor));
            Assert.True(counted.Count <= Bound || counted.Exists(static one => one.Predictor is null), $"Too many are kept: {this}");
        }
    }

    private void Compare(List<JobVersion> before, List<JobVersion> after)
    {
        var change = $"from [{TextOf(before)}] to [{TextOf(after)}]";

        // After a change of topology, "job revert" may go back to the version of another result.
        var isReverted =
            Withdrawn.Contains(before.Find(IsCurrent)?.Predictor)
            && Versions.Any(one => IsCurrent(one) && (one.Group is null) != (before[0].Group is null));
        Assert.True(!before.Exists(IsCurrent) || after.Exists(IsCurrent) || isReverted, $"The current version is gone {change}.");
        foreach (var gone in before.ExceptBy(after.Select(static one => one.Predictor), static one => one.Predictor))
        {
            var older = before.Skip(before.IndexOf(gone) + 1).Select(static one => one.Checkpoint).ToList();
            var hasLesser = after.Exists(kept => !Pinned.Contains(kept.Predictor) && (!IsUsable(kept) || older.Contains(kept.Checkpoint)));
            var wasRejected = !IsUsable(gone) || Withdrawn.Contains(gone.Predictor) || gone.State == VersionState.Trial;
            Assert.True(after.Count >= Bound && (wasRejected || (!IsCurrent(gone) && !hasLesser)), $"{gone.Name} is gone {change}.");
        }

        static bool IsCurrent(JobVersion version) => version.State == VersionState.Current;
    }

    private byte[] Read(string? hash) =>
        _everStored.GetValueOrDefault(hash ?? string.Empty)
        ?? throw new InvalidOperationException($"The controller has not stored '{hash}'.");
}
