using System.Globalization;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Relative;
using FlameEdge.Diagnostics;
using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Live;

/// <summary>What a live site knows, and what it lacks to raise alarms and to help others.</summary>
/// <param name="Classes">The classes that have a name.</param>
/// <param name="Site">The site.</param>
/// <param name="Relative">Its relative specialists; null for a job without them.</param>
/// <param name="Collaborates">False for a site that asks no neighbour.</param>
internal sealed record SiteNeeds(IReadOnlyList<string> Classes, Site Site, RelativeSpecialists? Relative, bool Collaborates)
{
    private const int MaxNames = 3;

    // An agent's state has 4 KiB for all its workers.
    private const int MaxKnown = 16;

    /// <summary>
    /// Returns the site's needs, most urgent first. Each text follows the agent's name, such as <c>has 4 rows of bearing and needs 5</c>.
    /// </summary>
    /// <param name="leastCount">The rows that a helper needs for a packet on the common scale.</param>
    public IReadOnlyList<string> All(double leastCount)
    {
        var needed = Needed(leastCount);
        return Relative is { IsIdle: true }
            ? [.. FewRows(needed), .. Untested(), .. Unborrowed()]
            : [.. UsualWindows(), .. Unproven(), .. FewRows(needed), .. Untested(), .. Hints(), .. Unknown(needed)];
    }

    /// <summary>Returns the site's status for each class: its rows, whether it can help, and where borrowed help came from.</summary>
    /// <param name="leastCount">The rows that a helper needs for a packet on the common scale.</param>
    /// <param name="agentOf">The agent of a worker.</param>
    public IReadOnlyList<SiteClass> Known(double leastCount, Func<string, string> agentOf)
    {
        var needed = Needed(leastCount);
        var borrowed = (Relative?.Borrowed ?? []).Concat(((ISite)Site).Specialists).ToLookup(static held => held.Label);
        return
        [
            .. from one in Classes.Take(MaxKnown).Index()
            where one.Item.Length > 0
            let rows = (int)Math.Min(int.MaxValue, RowsOf(one.Index))
            let isFault = one.Index > 0
            select new SiteClass(one.Item, rows)
            {
                CanHelp = isFault && (Relative is { IsIdle: false } ? Relative.CanHelp(one.Index) : rows >= needed) ? true : null,
                HelpsFrom = isFault && rows > 0 && rows < needed ? needed : null,
                From = borrowed[one.Index].Select(held => agentOf(held.Origin.Helper)).FirstOrDefault(),
                Bytes = Relative?.BorrowedBytes(one.Index),
            },
        ];
    }

    private int Needed(double leastCount) =>
        Math.Max(Site.Setup.Floor.Rows, Relative is null ? (int)Math.Ceiling(leastCount) : RelativeHelp.FewestRows);

    private IEnumerable<int> Faults => Enumerable.Range(1, Math.Max(0, Classes.Count - 1)).Where(label => Classes[label].Length > 0);

    private static string List(IReadOnlyList<string> names) =>
        names.Count is 1 or > MaxNames ? ShortList.Of(names, MaxNames) : $"{string.Join(", ", names.SkipLast(1))} and {names[^1]}";

    // The only device of a dataset has no name of its own.
    private static string Of(IReadOnlyList<string> devices) => devices is ["all"] ? "its device" : List(devices);

    private long RowsOf(int label) => Relative?.RowsOf(label) is > 0 and var rows ? rows : Site.RowsOf(label);

    private IEnumerable<string> UsualWindows() =>
        Relative?.Unready.ToList() is { Count: > 0 } devices ? [$"needs {UsualWindow.Fewest} usual windows of {Of(devices)}"] : [];

    private IEnumerable<string> FewRows(int needed) =>
        from label in Faults
        let rows = RowsOf(label)
        where rows > 0 && rows < needed
        select $"has {rows} {(rows == 1 ? "row" : "rows")} of {Classes[label]} and needs {needed} to help others";

    private IEnumerable<string> Unproven() =>
        from label in Faults
        where Relative?.LooksUsual(label) == true
        select $"lends nothing of {Classes[label]}: the time marked as {Classes[label]} looks as usual";

    private IEnumerable<string> Untested() =>
        from label in Site.Untested.Distinct()
        where label > 0 && label < Classes.Count
        let lacking = Site.Knows(label) && Site.KnownClasses == 1 ? 0 : label
        select $"needs labels of {Classes[lacking]} to test its packet for {Classes[label]}";

    private IEnumerable<string> Hints() =>
        from hint in Relative?.HintsOnly ?? []
        where hint.Label < Classes.Count
        group hint by hint.Label into one
        let share = string.Create(CultureInfo.InvariantCulture, $"{100 * one.Max(static hint => hint.Share):0} %")
        select $"needs a label of {Classes[one.Key]} for an alarm: "
            + $"{share} of the usual windows of {Of([.. one.Select(static hint => hint.Device)])} look like it";

    private IEnumerable<string> Unborrowed() =>
        Faults.Where(label => RowsOf(label) == 0).Select(label => Classes[label]).ToList() is { Count: > 0 } names
            ? [$"needs labels of {List(names)}: it borrows no fault while less than half of its labels are {Classes[0]}"]
            : [];

    private IEnumerable<string> Unknown(int needed)
    {
        var borrowed = (Relative?.Borrowed ?? []).Select(static held => held.Label).Concat(Site.Untested).ToHashSet();
        string[] names =
        [
            .. Faults
                .Where(label => RowsOf(label) == 0 && !borrowed.Contains(label) && !Site.Ensemble.Serves(label))
                .Select(label => Classes[label]),
        ];
        var help = Relative is not null && Collaborates ? $", or a neighbour with {needed} rows" : string.Empty;
        return names.Length == 0 ? [] : [$"needs {(names.Length == 1 ? "a label" : "labels")} of {List(names)}{help}"];
    }
}
