namespace FlameEdge.Control.Content;

/// <summary>A stretch that two contents share, and that was left out of both.</summary>
/// <param name="InKnown">Its offset in the shortened known content.</param>
/// <param name="InContent">Its offset in the shortened new content.</param>
/// <param name="Length">Its length in bytes.</param>
internal readonly record struct SharedStretch(int InKnown, int InContent, int Length)
{
    /// <summary>True if this stretch lies inside or next to the given common stretch.</summary>
    public bool IsIn(int from, int to, int length) => from <= InKnown && InKnown <= from + length && InKnown - from == InContent - to;
}
