namespace FlameEdge.Models.Description;

/// <summary>Merges names that differ only in case, unless the job names both spellings.</summary>
internal sealed class Spellings
{
    private readonly Dictionary<string, string> _chosen = new(StringComparer.Ordinal);

    private Spellings() { }

    /// <summary>Warnings about similar names, one line each.</summary>
    public List<string> Warnings { get; } = [];

    /// <summary>Compares the names of all files.</summary>
    /// <param name="what">The kind of name, for messages: <c>class</c> or <c>column</c>.</param>
    /// <param name="files">Each file's names, with their row counts.</param>
    /// <param name="fixedNames">The spellings in the job file, which take precedence.</param>
    /// <param name="keepsPairs">True to keep two spellings apart if one file has both.</param>
    public static Spellings Of(
        string what,
        IReadOnlyList<(string File, IReadOnlyList<ReportedClass> Names)> files,
        IReadOnlyCollection<string> fixedNames,
        bool keepsPairs
    )
    {
        var found = new Spellings();
        var uses = files
            .SelectMany(file => file.Names.Select(name => (file.File, name.Name, name.Rows)))
            .GroupBy(use => use.Name, StringComparer.OrdinalIgnoreCase);
        foreach (var alike in uses.OrderBy(group => group.Key, StringComparer.OrdinalIgnoreCase))
        {
            string[] spellings = [.. alike.Select(use => use.Name).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
            var stated = fixedNames.Where(name => StringComparer.OrdinalIgnoreCase.Equals(name, alike.Key)).ToList();
            if (spellings is [var only] && (stated.Count == 0 || stated.Contains(only)))
            {
                continue;
            }

            var hasPair = alike.GroupBy(use => use.File, StringComparer.Ordinal).Any(file => file.DistinctBy(use => use.Name).Count() > 1);
            if (stated.Count > 1 || (hasPair && keepsPairs))
            {
                continue;
            }

            var name =
                // There is at least one spelling. On a tie, MaxBy takes the first.
                stated.Count > 0
                    ? stated[0]
                    : spellings.MaxBy(spelling => alike.Where(use => use.Name == spelling).Sum(use => use.Rows))!;
            found.Join(what, name, spellings, spelling => alike.First(use => use.Name == spelling).File, hasPair);
        }

        found.Warnings.AddRange(
            Lookalikes.Of(what, [.. files.SelectMany(file => file.Names.Select(name => (file.File, found[name.Name])))])
        );
        return found;
    }

    /// <summary>The chosen name for a spelling.</summary>
    public string this[string name] => _chosen.GetValueOrDefault(name, name);

    private void Join(string what, string name, string[] spellings, Func<string, string> fileOf, bool hasPair)
    {
        var remedy = hasPair ? " To keep them apart, list all classes under 'classes'." : string.Empty;
        foreach (var other in spellings.Where(spelling => spelling != name))
        {
            _chosen[other] = name;
            var first = spellings.Contains(name) ? $"{fileOf(name)} writes" : "the job writes";
            var second = spellings.Contains(name) && fileOf(other) == fileOf(name) ? " and" : $", {fileOf(other)}";
            Warnings.Add($"{first} '{name}'{second} '{other}': both count as the {what} '{name}'.{remedy}");
        }
    }
}
