namespace FlameEdge.Control.Jobs.Results;

/// <summary>Removes the versions of a result that are over its bound.</summary>
internal static class VersionBound
{
    private const int Kept = 5;
    private const int KeptOfLarge = 2;
    private const long LargeBytes = 100_000_000;
    private const int MaxPinned = 8;

    /// <summary>Withdrawn and refused versions go first, then the oldest. Pinned ones stay beyond the bound.</summary>
    /// <param name="isPinned">True for a version that an agent names.</param>
    public static void Apply(ResultRecord result, Func<StoredVersion, bool> isPinned)
    {
        var counted = result.Versions.FindAll(static version => version.State != VersionState.Unfinished);
        var bound = counted.Exists(static version => version.Bytes > LargeBytes) ? KeptOfLarge : Kept;
        var over = counted
            .OrderByDescending(version => version == result.Current || version == result.OnTrial)
            .ThenByDescending(version => version == result.Offered)
            .ThenByDescending(static version => version.IsUsable)
            .Skip(bound)
            .ToList();
        var pinned = over.Where(isPinned).Take(MaxPinned).ToList();
        result.Versions.RemoveAll(version => over.Contains(version) && !pinned.Contains(version));
        result.HasGrown = false;
    }
}
