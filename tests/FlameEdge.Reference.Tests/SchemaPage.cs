using System.Text.Json;

namespace FlameEdge.Reference.Tests;

/// <summary>Writes a JSON Schema as tables: a section for each element that has keys.</summary>
/// <remarks>The first paragraph of a key's description stands in the table, the others below it.</remarks>
internal sealed class SchemaPage(JsonElement schema)
{
    private readonly JsonElement _elements = schema.TryGetProperty("$defs", out var defs) ? defs : default;
    private readonly Dictionary<string, string> _headings = new(StringComparer.Ordinal);

    /// <summary>Writes an element and all that it refers to.</summary>
    /// <param name="page">Takes the sections.</param>
    /// <param name="root">The element to begin with.</param>
    /// <param name="heading">Its heading.</param>
    public void Write(Markdown page, string root, string heading)
    {
        Name(root, heading);
        Write(page, root, [], []);
    }

    /// <summary>Writes the keys of one object.</summary>
    public void WriteKeys(Markdown page, JsonElement element)
    {
        var required = element.TryGetProperty("required", out var names)
            ? names.EnumerateArray().Select(name => name.GetString()).ToHashSet()
            : [];
        var keys = element.GetProperty("properties").EnumerateObject().ToList();
        page.Table(
            ["key", "value", "default", "meaning"],
            [
                .. keys.Select(key =>
                    (string[])
                        [
                            $"`{key.Name}`",
                            TypeOf(key.Value),
                            required.Contains(key.Name) ? "required" : DefaultOf(key.Value),
                            Paragraphs(key.Value)[0],
                        ]
                ),
            ]
        );
        foreach (var key in keys.Where(key => Paragraphs(key.Value).Length > 1))
        {
            var more = Paragraphs(key.Value)[1..];
            page.Paragraph(
                $"**`{key.Name}`**{(more[0].StartsWith("- ", StringComparison.Ordinal) ? ":\n\n" : ": ")}{string.Join("\n\n", more)}"
            );
        }
    }

    /// <summary>Writes the keys of an object, and then those of the objects within it.</summary>
    public void WriteObject(Markdown page, JsonElement element, string path = "")
    {
        WriteKeys(page, element);
        foreach (var key in element.GetProperty("properties").EnumerateObject())
        {
            var within = key.Value.TryGetProperty("items", out var items) ? items : key.Value;
            if (within.TryGetProperty("properties", out _))
            {
                page.Heading(3, $"{path}{key.Name}");
                WriteObject(page, within, $"{path}{key.Name}.");
            }
        }
    }

    private static string[] Paragraphs(JsonElement element) =>
        // It is a text.
        element.TryGetProperty("description", out var description)
            ? description.GetString()!.Split("\n\n")
            : [string.Empty];

    private static string DefaultOf(JsonElement element) =>
        element.TryGetProperty("default", out var value) ? $"`{Yaml.Flow(value)}`" : string.Empty;

    /// <summary>Every element gets its heading from the shortest way to it, such as <c>topology.roles.needs</c>.</summary>
    private void Name(string root, string heading)
    {
        _headings[root] = heading;
        var open = new Queue<(string Element, string Path)>([(root, string.Empty)]);
        while (open.TryDequeue(out var at))
        {
            foreach (var key in _elements.GetProperty(at.Element).GetProperty("properties").EnumerateObject())
            {
                var path = at.Path.Length == 0 ? key.Name : $"{at.Path}.{key.Name}";
                foreach (var element in ElementsIn(key.Value).Where(element => _headings.TryAdd(element, path)))
                {
                    open.Enqueue((element, path));
                }
            }
        }
    }

    private void Write(Markdown page, string name, HashSet<string> written, string[] path)
    {
        if (!written.Add(name))
        {
            return;
        }

        var element = _elements.GetProperty(name);
        page.Heading(2, _headings[name]);
        page.Paragraph(Paragraphs(element)[0]);
        WriteKeys(page, element);
        if (element.TryGetProperty("examples", out var examples))
        {
            page.Code("yaml", Yaml.Example(path[^1], examples)); // Only elements below the root have examples.
        }

        foreach (var key in element.GetProperty("properties").EnumerateObject())
        {
            string[] below = [.. path, key.Name];
            foreach (var next in ElementsIn(key.Value).Where(next => _headings[next] == string.Join('.', below)))
            {
                Write(page, next, written, below);
            }
        }
    }

    /// <summary>Elements with keys that a value may be.</summary>
    private IEnumerable<string> ElementsIn(JsonElement value)
    {
        if (value.TryGetProperty("$ref", out var reference))
        {
            var name = NameOf(reference);
            return _elements.GetProperty(name).TryGetProperty("properties", out _) ? [name] : [];
        }

        return value.TryGetProperty("anyOf", out var choices) ? choices.EnumerateArray().SelectMany(ElementsIn)
            : value.TryGetProperty("items", out var items) ? ElementsIn(items)
            : [];
    }

    /// <summary>What may be written, in words.</summary>
    private string TypeOf(JsonElement value)
    {
        if (value.TryGetProperty("$ref", out var reference))
        {
            var name = NameOf(reference);
            var element = _elements.GetProperty(NameOf(reference));
            return name == "parameter" ? string.Empty
                : _headings.TryGetValue(name, out var heading) ? $"[mapping]({Markdown.Anchor(heading)})"
                : element.TryGetProperty("title", out var title) ? title.GetString()! // It is a text.
                : TypeOf(element);
        }

        if (value.TryGetProperty("anyOf", out var choices))
        {
            return string.Join(" or ", choices.EnumerateArray().Select(TypeOf).Where(type => type.Length > 0).Distinct());
        }

        if (value.TryGetProperty("enum", out var words))
        {
            return Markdown.Words(words.EnumerateArray().Select(word => word.ToString()));
        }

        if (value.TryGetProperty("const", out var only))
        {
            return $"`{only}`";
        }

        if (!value.TryGetProperty("type", out var type))
        {
            return "any";
        }

        return (type.ValueKind == JsonValueKind.Array ? type[0] : type).GetString() switch
        {
            "string" => "text",
            "integer" => $"whole number{Range(value)}",
            "number" => $"number{Range(value)}",
            "boolean" => "`true` or `false`",
            "array" => ElementsIn(value).FirstOrDefault() is { } element ? $"[list]({Markdown.Anchor(_headings[element])})" : "list",
            _ => "mapping",
        };
    }

    private static string Range(JsonElement value)
    {
        var least = Bound(value, "minimum", " from ") + Bound(value, "exclusiveMinimum", " above ");
        var isFrom = least.StartsWith(" from", StringComparison.Ordinal);
        var most =
            Bound(
                value,
                "maximum",
                isFrom ? " to "
                    : least.Length > 0 ? ", up to "
                    : " up to "
            )
            + Bound(
                value,
                "exclusiveMaximum",
                isFrom ? " to below "
                    : least.Length > 0 ? " and below "
                    : " below "
            );
        return least + most;
    }

    private static string Bound(JsonElement value, string key, string word) =>
        value.TryGetProperty(key, out var bound) ? $"{word}{bound}" : string.Empty;

    private static string NameOf(JsonElement reference) => reference.GetString()!.Split('/')[^1]; // It is a text.
}
