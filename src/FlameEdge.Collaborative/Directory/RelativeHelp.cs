namespace FlameEdge.Collaborative.Directory;

/// <summary>Decides which sites can answer a request for relative specialists.</summary>
/// <remarks>
/// In such a request <see cref="ClassDemand.Held"/> is the number of rows of the specialist that the site has, or 1 if it has none. 0 means
/// that it has local labels, so that a packet on the common scale will do too.
/// </remarks>
internal static class RelativeHelp
{
    /// <summary>The minimum number of rows from which a site offers a specialist.</summary>
    public const int FewestRows = 5;

    /// <summary>More rows give no better specialist.</summary>
    public const int MaxRows = 80;

    /// <summary>The counts in a record are rounded, so they may be too low by this factor.</summary>
    public const double Rounding = 0.95;

    /// <summary>Returns the <c>Held</c> value for a specialist made from this many rows. Pass 0 for no specialist.</summary>
    public static ulong HeldOf(int rows) => (ulong)Math.Max(1, rows);

    /// <summary>True if a specialist made from this many rows is good enough, so that the site stops asking.</summary>
    public static bool IsEnough(int rows) => rows >= MaxRows * Rounding;

    /// <summary>True if a helper has twice as many rows as the specialist that the asking site has.</summary>
    public static bool Covers(ClassRecord known, ClassDemand demand) =>
        known.Count >= Math.Clamp(2.0 * demand.Held, FewestRows, MaxRows) * Rounding;
}
