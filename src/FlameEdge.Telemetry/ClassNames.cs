using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry;

/// <summary>Finds the class that a device or a person means.</summary>
internal sealed class ClassNames(IReadOnlyList<string> classes)
{
    private readonly string[] _names = [.. classes.Select(static name => ComposedText.Of(name.Trim()))];

    /// <summary>The class names, separated by commas, for a message.</summary>
    public string All => string.Join(", ", classes);

    /// <summary>
    /// The index of a class; null for none. Surrounding spaces and quotes are ignored. Case is ignored if only one class then matches.
    /// </summary>
    public int? Find(string text)
    {
        var name = Bare(text);
        int[] found = [.. Enumerable.Range(0, _names.Length).Where(at => _names[at].Equals(name, StringComparison.OrdinalIgnoreCase))];
        return Array.IndexOf(_names, name) is >= 0 and var exact ? exact
            : found is [var only] ? only
            : null;
    }

    /// <summary>True if the text equals the class's name, ignoring surrounding spaces and quotes.</summary>
    public bool IsExact(string text, int index) => _names[index] == Bare(text);

    /// <summary>Returns " (did you mean 'x'?)" if a class name is similar, otherwise an empty text.</summary>
    public string Hint(string text) => NearestName.Of(Bare(text), classes) is { } near ? $" (did you mean '{near}'?)" : string.Empty;

    private static string Bare(string text) => ComposedText.Of(text.Trim().Trim('"').Trim());
}
