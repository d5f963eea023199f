using System.Runtime.CompilerServices;
using LiteDB.Engine;

namespace FlameEdge.LiteDb;

/// <summary>Bounds the cache of LiteDB's pages, for which LiteDB has no setting.</summary>
/// <remarks>
/// LiteDB reuses pages only if more are idle than its next piece of memory would add. Its pieces grow to 8 MB, so the cache of a large
/// database grows to 14 MB. With small pieces it stays at about 1 MB, plus the pages of the largest commit.
/// </remarks>
internal static class PageCache
{
    private static readonly int[] s_pagesOfPieces = [12, 50];
    private static readonly Lock s_gate = new();
    private static int[] s_usual = [];
    private static int s_opening;

    /// <summary>Opens a database with a small cache. The hosting program's own databases keep LiteDB's usual one.</summary>
    public static LiteEngine Open(EngineSettings settings)
    {
        // An engine takes the sizes from a static field while it opens, so the field is changed only for that time.
        Count(opening: +1);
        try
        {
            return new(settings);
        }
        finally
        {
            Count(opening: -1);
        }
    }

    private static void Count(int opening)
    {
        try
        {
            ref var sizes = ref Sizes(null);
            lock (s_gate)
            {
                s_usual = s_opening == 0 ? sizes : s_usual;
                s_opening += opening;
                sizes = s_opening == 0 ? s_usual : s_pagesOfPieces;
            }
        }
        catch (Exception error) when (error is MissingMemberException or TypeLoadException)
        {
            // The hosting program has chosen another version of LiteDB, which keeps its own cache.
        }
    }

    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "MEMORY_SEGMENT_SIZES")]
    private static extern ref int[] Sizes([UnsafeAccessorType("LiteDB.Constants, LiteDB")] object? constants);
}
