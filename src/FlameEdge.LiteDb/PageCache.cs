using System.Runtime.CompilerServices;

namespace FlameEdge.LiteDb;

/// <summary>Bounds the cache of LiteDB's pages, for which LiteDB has no setting.</summary>
/// <remarks>
/// LiteDB reuses pages only if more are idle than its next piece of memory would add. Its pieces grow to 8 MB, so the cache of a large
/// database grows to 14 MB. With small pieces it stays at about 1 MB, plus the pages of the largest commit.
/// </remarks>
internal static class PageCache
{
    private static readonly int[] s_pagesOfPieces = [12, 50];

    /// <summary>Applies to all databases that this process opens afterwards.</summary>
    public static void Bound()
    {
        try
        {
            Sizes(null) = s_pagesOfPieces;
        }
        catch (Exception error) when (error is MissingMemberException or TypeLoadException)
        {
            // The hosting program has chosen another version of LiteDB, which keeps its own cache.
        }
    }

    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "MEMORY_SEGMENT_SIZES")]
    private static extern ref int[] Sizes([UnsafeAccessorType("LiteDB.Constants, LiteDB")] object? constants);
}
