using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data.Copies;

/// <summary>The copies of a dataset's rows after its files were read again. Reading the same files once more changes nothing.</summary>
/// <param name="Copies">What the agent keeps for later runs.</param>
/// <param name="Added">The copies that this run learns beside the files' rows, with the files' columns.</param>
internal sealed record CopyRenewal(RowCopies Copies, IReadOnlyList<ClassCopies> Added)
{
    // The copies of a dataset are stored as one document of about 4 MB.
    private const int MaxValues = 400_000;

    /// <summary>Copies the classes that the files have, and keeps the copies of those that they lack.</summary>
    public static CopyRenewal Of(RowCopies stored, PresentRows present, RowFloor floor)
    {
        var units = present.Report.Units;
        var hasOtherUnit = units?.Any(one => ColumnUnits.Differ(stored.Units?.GetValueOrDefault(one.Key), one.Value)) == true;
        stored = stored.Meaning == present.Meaning && !hasOtherUnit ? stored : RowCopies.None;
        var excluded = Array.FindAll(stored.Classes, present.Excludes);

        // The files may have a few rows again in another form, which would count twice for the floor.
        var former = stored.Classes.Except(excluded).Where(ofClass => floor.Names(ofClass.Rows.Length)).ToList();
        var names = present.Classes.Union(former.Select(static ofClass => ofClass.Name), StringComparer.OrdinalIgnoreCase).ToList();
        var most = (int)Math.Min(RowCopies.OfClass, MaxValues / Math.Max(1, (long)names.Count * (present.Columns.Length + 2)));
        var copies = present.Classes.ToDictionary(static name => name, name => present.Copy(name, most), StringComparer.OrdinalIgnoreCase);
        List<ClassCopies> added = [];
        List<ClassCopies> removed = [.. excluded];
        var fitting = former.Select(present.Fit).OfType<ClassCopies>().ToList();
        var edits = new Lazy<FileEdits>(() => new(present, fitting, stored.Rows, IsLacking));
        foreach (var lacking in fitting.Where(IsLacking))
        {
            var own = copies.GetValueOrDefault(lacking.Name)?.Rows ?? [];
            var gone = lacking.Rows.Where(row => !edits.Value.Has(row) && !edits.Value.WasDeleted(row));
            KeptRow[] rows = [.. gone.TakeLast(most - own.Length).Select(static row => row with { Place = null })];
            if (rows.Length > 0)
            {
                added.Add(lacking with { Rows = rows });
                copies[lacking.Name] = lacking with { Rows = [.. rows, .. own] };
            }
            else if (edits.Value.AreOfSameFiles && !floor.Names(own.Length))
            {
                removed.Add(lacking);
            }
        }

        // The files may have their former columns again in the next run.
        foreach (var unfit in former.Where(IsLacking).ExceptBy(fitting.Select(static one => one.Name), static one => one.Name))
        {
            copies[unfit.Name] = unfit with { Rows = [.. unfit.Rows.TakeLast(most).Select(static row => row with { Place = null })] };
        }

        var named = removed.Where(ofClass => floor.Names(ofClass.Rows.Length)).Select(static ofClass => ofClass.Name);
        var stillRemoved = stored.Removed.Where(name => !floor.Names(present.CountOf(name))).Union(named, StringComparer.Ordinal);
        return new(
            new(present.Meaning, present.Count, [.. copies.Values], [.. stillRemoved.TakeLast(RowCopies.OfClass)]) { Units = units },
            added
        );

        // A few rows do not teach a class as well as the many of an earlier run.
        bool IsLacking(ClassCopies ofClass) =>
            present.CountOf(ofClass.Name) is var count && (2 * count < ofClass.Rows.Length || !floor.Names(count));
    }
}
