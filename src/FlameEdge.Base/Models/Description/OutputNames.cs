using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;

namespace FlameEdge.Models.Description;

/// <summary>The classes that another tool's classifier lists, in the order of its outputs.</summary>
internal sealed class OutputNames(IEnumerable<string> listed)
{
    /// <summary>The names, in the form that those of a dataset have.</summary>
    public IReadOnlyList<string> All { get; } = [.. listed.Select(static name => ComposedText.Of(name.Trim()))];

    /// <summary>True if the names only count the outputs from 0, as those of XGBoost do.</summary>
    public bool AreIndices => All.Index().All(static name => name.Item == name.Index.ToString(CultureInfo.InvariantCulture));

    /// <summary>True if exactly one output has the name of each of these classes.</summary>
    public bool Cover(IEnumerable<string> classes) =>
        All.Distinct(StringComparer.Ordinal).Count() == All.Count && !classes.Except(All, StringComparer.Ordinal).Any();

    /// <summary>
    /// Why classes that the names do not <see cref="Cover"/> cannot be other names of the outputs, in their order; null if they can.
    /// </summary>
    public string? ConflictWith(IReadOnlyList<string> classes)
    {
        var shared = classes.Index().Where(own => All.Contains(own.Item, StringComparer.Ordinal));
        var isMoved = shared.Any(own => All.ElementAtOrDefault(own.Index) != own.Item);
        return !AreIndices && isMoved && classes.Except(All, StringComparer.Ordinal).FirstOrDefault() is { } unknown
            ? $"does not know the class '{PlainText.Short(unknown)}': it has {FaultText.Listed(All)}"
            : null;
    }
}
