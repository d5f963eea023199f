using System.Globalization;
using System.Text.Json;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>An item of a list in an agent's settings, such as <c>monitors[0]</c>. Its problems do not affect other items.</summary>
internal sealed class SettingsItem
{
    private SettingsItem(string key, SpecNode node) => Value = FieldValue.Of(key, node, new());

    /// <summary>The item as it was written.</summary>
    public FieldValue Value { get; }

    /// <summary>The problems that were found so far.</summary>
    public IReadOnlyList<SpecProblem> Problems => Value.Owner.Problems.All;

    /// <summary>The items of a list; null if it is no list.</summary>
    /// <param name="keyOf">Gives the name in messages of the item with an index.</param>
    public static IEnumerable<SettingsItem>? AllOf(SpecNode list, Func<int, string> keyOf) =>
        (list as SpecSequence)?.Items.Select((node, index) => new SettingsItem(keyOf(index), node));

    /// <summary>Reads JSON that may have comments, trailing commas and repeated keys, of which the last one counts.</summary>
    /// <exception cref="JsonException">The text is not JSON.</exception>
    public static SpecNode Parse(ReadOnlySpan<byte> json) => NodeOf(JsonElement.Parse(JsonFile.ToStrict(json)));

    /// <summary>A problem with its place, if the settings come from a text that has a name.</summary>
    public static string TextOf(SpecProblem problem) => problem.Position.File.Length == 0 ? problem.Message : problem.ToString();

    /// <summary>A problem of the value with this path.</summary>
    public static SpecProblem ProblemOf(SpecNode at, string path, string why) =>
        new(at.Position, $"{path}: {why}") { Key = path, Why = why };

    /// <summary>Reports the broken rules between keys, apart from those about a value that has been reported as wrong.</summary>
    /// <param name="broken">Each has a path inside the item, such as <c>window.step</c>.</param>
    public void Report(IEnumerable<(string Key, string Why)> broken)
    {
        string[] wrong = [.. Problems.Select(static problem => problem.Key)];
        foreach (var problem in broken.Select(rule => ProblemOf(rule.Key, rule.Why)))
        {
            if (!Array.Exists(wrong, key => IsWithin(key, problem.Key) || IsWithin(problem.Key, key)))
            {
                Value.Owner.Problems.Add(problem);
            }
        }
    }

    /// <summary>A problem at a key, or at the nearest mapping around a key that is not written.</summary>
    /// <param name="key">A path inside the item; empty for the whole item.</param>
    public SpecProblem ProblemOf(string key, string why)
    {
        var path = key.Length == 0 ? Value.Key : $"{Value.Key}.{key}";
        var node = Value.Node;
        foreach (var step in key.Split(['.', '[', ']'], StringSplitOptions.RemoveEmptyEntries))
        {
            var isItem = int.TryParse(step, CultureInfo.InvariantCulture, out var index);
            node = (node is SpecSequence list && isItem ? list.Items.ElementAtOrDefault(index) : (node as SpecMapping)?[step]) ?? node;
        }

        return ProblemOf(node, path, why);
    }

    private static bool IsWithin(string key, string outer) =>
        key.StartsWith(outer, StringComparison.Ordinal) && key.AsSpan(outer.Length) is [] or ['.' or '[', ..];

    private static SpecNode NodeOf(JsonElement json)
    {
        SpecPosition nowhere = new(string.Empty);
        if (json.ValueKind == JsonValueKind.Object)
        {
            var mapping = new SpecMapping(nowhere, []);
            foreach (var member in json.EnumerateObject())
            {
                mapping.Set(new(nowhere, member.Name), NodeOf(member.Value));
            }

            return mapping;
        }

        return json.ValueKind switch
        {
            JsonValueKind.Array => new SpecSequence(nowhere, [.. json.EnumerateArray().Select(NodeOf)]),
            JsonValueKind.Null => new SpecScalar(nowhere, string.Empty, isNull: true),
            JsonValueKind.String => new SpecScalar(nowhere, json.ToString(), isQuoted: true),
            _ => new SpecScalar(nowhere, json.GetRawText()),
        };
    }
}
