using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Models.Description;

/// <summary>Builds parts of error messages about data.</summary>
internal static class FaultText
{
    /// <summary>The end of a message: <c>; did you mean 'TEMP'?</c>, or the known names if none is similar.</summary>
    public static string Hint(string name, IReadOnlyCollection<string> known) =>
        NearestName.Of(name, known) is { } nearest ? $"; did you mean '{nearest}'?" : $"; there are {Listed(known)}";

    /// <summary>A hint for the columns of a file. Other machines receive it without the column names.</summary>
    public static DataText ColumnHint(string name, IReadOnlyCollection<string> columns) =>
        DataText.Of(Hint(name, columns), "; the log of the gateway lists the file's columns");

    /// <summary>Names the model's columns that a file or a row lacks, and those that it has in vain. It follows a subject.</summary>
    public static string AbsentColumns(IReadOnlyList<string> absent, IReadOnlyList<string> unused) =>
        $"has no {Listed(absent)}, which the model needs"
        + (unused.Count == 0 ? string.Empty : $"; the model does not use {Listed(unused)}");

    /// <summary>The first names, each in quotes.</summary>
    public static string Listed(IEnumerable<string> names, int most = 12) =>
        ShortList.Of(names.Select(name => $"'{PlainText.Short(name)}'"), most);
}
