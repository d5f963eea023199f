using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data.Csv;

/// <summary>Finds the form of a file for a learned model: the one that the model's job states, or any that is detected.</summary>
internal static class LearnedForm
{
    /// <summary>The settings that find most of the model's columns, and the form that they give.</summary>
    /// <param name="plain">The settings without separator and header.</param>
    /// <exception cref="DatasetException">The file is broken, or has no header and too few columns.</exception>
    public static (CsvSpec Spec, CsvForm Form) Of(string path, DataDescription model, CsvSpec plain)
    {
        string[] asked = [.. model.Features.Select(static feature => feature.Column), .. model.Window?.Columns ?? []];
        var stated = plain with { Separator = model.Csv?.Separator, Header = model.Csv?.Header };

        // A few rows may not show that their file has no header.
        CsvSpec[] specs = [stated, stated with { Header = null }, plain, stated with { Header = 0 }, plain with { Header = 0 }];
        List<(CsvSpec Spec, CsvForm Form, int Found)> tried = [];
        foreach (var spec in specs.Distinct())
        {
            // A line of other names is skipped only if the job has done so too.
            if (TryForm(path, spec, asked) is { } form && (spec.Header != 0 || stated.Header == 0 || form.Notes.Count == 0))
            {
                tried.Add((spec, form, asked.Count(new ColumnNames(form.Names).Has)));
            }
        }

        // A gateway has named the numbers of this header by their position.
        var remote = stated with { IsHeaderRemote = true };
        if (
            TryForm(path, remote, [.. asked, model.Label ?? string.Empty]) is { Renamed: { } renamed } placed
            && renamed.Values.Intersect(asked, StringComparer.Ordinal).Any()
            && (stated.Header > 0 || CsvForm.IsNamedIn(placed.Names, [model.Label ?? string.Empty]))
        )
        {
            tried.Add((remote, placed, asked.Count(new ColumnNames(placed.Names) { Renamed = renamed }.Has)));
        }

        if (!tried.Exists(static one => one.Found > 0))
        {
            return (plain, CsvTable.FormOf(DataFolder.Everywhere, path, plain, asked));
        }

        var best = tried.MaxBy(static one => (one.Form.HasHeader && one.Found > 0, one.Found));
        RequirePlaces(path, best.Form, model.Window?.Columns ?? asked);
        return (best.Spec, best.Form);
    }

    private static CsvForm? TryForm(string path, CsvSpec spec, string[] asked)
    {
        try
        {
            return CsvTable.FormOf(DataFolder.Everywhere, path, spec, asked);
        }
        catch (DatasetException)
        {
            return null; // If no form fits, the caller reports the fault of the detected one.
        }
    }

    // If a column is left out, all later ones move, and the model would get the wrong values.
    private static void RequirePlaces(string path, CsvForm form, IReadOnlyList<string> asked)
    {
        var placed = asked.Where(static name => name.StartsWith("column", StringComparison.OrdinalIgnoreCase));
        if (!form.HasHeader && placed.Except(form.Names, StringComparer.OrdinalIgnoreCase).LastOrDefault() is { } absent)
        {
            throw SourceFile.Fault(
                path,
                $"it has no header and {form.Names.Count} columns, but the model reads '{absent:shown}'; "
                    + $"keep each column in its learned place, with ? for an unknown label, or write the names above the rows"
            );
        }
    }
}
