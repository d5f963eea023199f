using System.Globalization;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Topology;

/// <summary>The settings of a kind of your own: what stands beside its name in a job file.</summary>
/// <remarks>While a job is read, each fault is reported with file and line, and the value asked for is the usual or the smallest one. A key that nobody reads is reported as unknown.</remarks>
public sealed class KindSettings
{
    private readonly string element;
    private readonly SpecMapping node;
    private readonly SpecProblems problems;
    private readonly HashSet<string> read = new(StringComparer.Ordinal) { "kind" };

    /// <param name="element">What messages call it.</param>
    /// <param name="node">The kind as it was written: a word, or a mapping.</param>
    /// <param name="problems">Takes faults.</param>
    internal KindSettings(string element, SpecNode node, SpecProblems problems) {
this.element = element;
this.node = node as SpecMapping ?? new(node.Position, []);
this.problems = problems;
}

    /// <summary>Where the kind stands.</summary>
    internal SpecPosition Position => node.Position;

    /// <summary>A number; required where there is no usual one.</summary>
    public double Number(string key, double atLeast, double atMost, double? usual = null) =>
        Value(key, usual, atLeast, (string text, out double value) => double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out value) && value >= atLeast && value <= atMost, FormattableString.Invariant($"a number from {atLeast} to {atMost}"));

    /// <summary>A whole number; required where there is no usual one.</summary>
    public int Whole(string key, int atLeast, int atMost, int? usual = null) =>
        Value(key, usual, atLeast, (string text, out int value) => int.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out value) && value >= atLeast && value <= atMost, FormattableString.Invariant($"a whole number from {atLeast} to {atMost}"));

    /// <summary>A time such as <c>500ms</c>, <c>2m</c> or <c>1h</c>; required where there is no usual one.</summary>
    public TimeSpan Duration(string key, TimeSpan? usual = null) => Value(key, usual, TimeSpan.FromSeconds(1), Durations.TryParse, "a time such as 500ms, 60s, 2m or 1h");

    /// <summary>A text; required where there is no usual one.</summary>
    public string Text(string key, string? usual = null)
    {
        read.Add(key);
        return Scalar(key)?.Text ?? usual ?? Missing(key, string.Empty);
    }

    /// <summary><c>true</c> or <c>false</c>; false where it is not written.</summary>
    public bool Flag(string key) => Value<bool>(key, false, false, bool.TryParse, "true or false");

    /// <summary>The settings as they were written, in the order of the file.</summary>
    public override string ToString() =>
        string.Join(' ', node.Entries.Where(static entry => !SpecMapping.IsComment(entry.Key.Text) && entry.Key.Text != "kind").Select(static entry => $"{entry.Key.Text} {(entry.Value as SpecScalar)?.Text}"));

    /// <summary>Makes a kind of the settings, to find what is wrong with them.</summary>
    internal void Try(Action<KindSettings>? make)
    {
        var before = problems.Count;
        try
        {
            make?.Invoke(this);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // Where a setting is wrong already, the value in its place may not fit the rest.
            if (problems.Count == before)
            {
                problems.Add(node, $"{element}: {exception.Message}");
            }
        }

        foreach (var (key, _) in node.Entries.Where(entry => !read.Contains(entry.Key.Text) && !SpecMapping.IsComment(entry.Key.Text)))
        {
            problems.Add(key, $"{element}: unknown key '{key.Text}'; known are {string.Join(", ", read)}{problems.Hint(key.Text, read)}");
        }
    }

    private SpecScalar? Scalar(string key) => node[key] is SpecScalar { IsNull: false } scalar ? scalar : null;

    private T Value<T>(string key, T? usual, T fallback, TryRead<T> tryRead, string wanted)
        where T : struct
    {
        read.Add(key);
        if (node[key] is null)
        {
            return usual ?? Missing(key, fallback);
        }

        if (Scalar(key) is { } scalar && tryRead(scalar.Text, out var value))
        {
            return value;
        }

        problems.Add(node[key]!, $"{element}: {key} is {node[key]!.Kind}, but must be {wanted}"); // It is there.
        return usual ?? fallback;
    }

    private T Missing<T>(string key, T fallback)
    {
        problems.Add(node, $"{element}: {key} is missing");
        return fallback;
    }

    private delegate bool TryRead<T>(string text, out T value);
}
