using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace FlameEdge.Testing;

/// <summary>A notice with each of its values replaced, one at a time, by what no program of ours writes.</summary>
public static partial class OddNotices
{
    private static readonly string[] s_values =
    [
        "null",
        "[null]",
        """{"a":null}""",
        "[]",
        "{}",
        "-1",
        "9223372036854775807",
        "-9223372036854775808",
        "2147483647",
        "1e999",
        "0.5",
        "true",
        "\"\"",
        "\"../a\"",
        "[[[[]]]]",
    ];

    /// <summary>All of them, and the notice without each of its keys, or with one twice.</summary>
    public static IEnumerable<string> Of(string json)
    {
        foreach (var place in PlacesOf(JsonNode.Parse(json)!, []))
        {
            foreach (var value in s_values.Select(text => JsonNode.Parse(text)))
            {
                yield return With(json, place, (parent, key) => Put(parent, key, value?.DeepClone()));
            }

            yield return With(json, place, Remove);
        }

        foreach (var first in FirstKey().Matches(json).Cast<Match>())
        {
            yield return json.Insert(first.Index + 1, $"{first.Groups[1].Value}:null,");
        }
    }

    private static IEnumerable<object[]> PlacesOf(JsonNode node, object[] path) =>
        node switch
        {
            JsonObject map => map.SelectMany(pair => PlacesOf(pair.Key, pair.Value, path)),
            JsonArray list => list.SelectMany((item, index) => PlacesOf(index, item, path)),
            _ => [],
        };

    private static IEnumerable<object[]> PlacesOf(object key, JsonNode? node, object[] path)
    {
        object[] place = [.. path, key];
        return node is null ? [place] : PlacesOf(node, place).Prepend(place);
    }

    private static string With(string json, object[] place, Action<JsonNode, object> change)
    {
        var root = JsonNode.Parse(json)!;
        change(place[..^1].Aggregate(root, (node, key) => key is int index ? node[index]! : node[(string)key]!), place[^1]);
        return root.ToJsonString();
    }

    [GeneratedRegex("""\{(?<key>"[^"]*"):""", RegexOptions.None, 60_000)]
    private static partial Regex FirstKey();

    private static void Put(JsonNode parent, object key, JsonNode? value)
    {
        if (key is int index)
        {
            parent[index] = value;
        }
        else
        {
            parent[(string)key] = value;
        }
    }

    private static void Remove(JsonNode parent, object key)
    {
        if (key is int index)
        {
            parent.AsArray().RemoveAt(index);
        }
        else
        {
            parent.AsObject().Remove((string)key);
        }
    }
}
