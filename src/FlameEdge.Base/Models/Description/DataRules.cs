namespace FlameEdge.Models.Description;

/// <summary>The versions of the rules that turn files into rows. A run keeps the rules that it began with.</summary>
internal static class DataRules
{
    /// <summary>Version 59fe7813: yes and no are texts, names are compared as written, and rows are not sorted.</summary>
    public const int Former = 0;

    /// <summary>Yes and no are numbers, names are compared in their composed form, and rows are put in the order of their times.</summary>
    public const int Current = 1;
}
