using FlameEdge.Topology.Reading;

namespace FlameEdge.Telemetry;

/// <summary>Finds the class that a device or a person means.</summary>
internal sealed class ClassNames(IReadOnlyList<string> classes)
{
    /// <summary>The classes in words, for a message.</summary>
    public string All => string.Join(", ", classes);

    /// <summary>The class's index; null for none. Spaces and quotes around the name do not count, nor do letters' cases where one class alone is left.</summary>
    public int? Find(string text)
    {
        var name = Bare(text);
        int[] found = [.. Enumerable.Range(0, classes.Count).Where(index => classes[index].Trim().Equals(name, StringComparison.OrdinalIgnoreCase))];
        return found.Where(index => classes[index].Trim() == name).Append(-1).First() is >= 0 and var exact ? exact : found is [var only] ? only : null;
    }

    /// <summary>True where the text is the class's name but for spaces and quotes.</summary>
    public bool IsExact(string text, int index) => classes[index].Trim() == Bare(text);

    /// <summary>" (did you mean 'x'?)", or nothing.</summary>
    public string Hint(string text) => NearestName.Of(Bare(text), classes) is { } near ? $" (did you mean '{near}'?)" : string.Empty;

    private static string Bare(string text) => text.Trim().Trim('"').Trim();
}
