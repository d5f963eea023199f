using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;
using Microsoft.Extensions.Configuration;

namespace FlameEdge.Agent.Configuration;

/// <summary>The values of one configuration layer by key, each with its source location.</summary>
internal sealed class ConfigLayer
{
    private const string VariablePrefix = "FLAMEEDGE_AGENT_";

    private readonly Dictionary<string, ConfigValue> _values = new(StringComparer.Ordinal);
    private readonly List<ConfigProblem> _problems = [];

    private ConfigLayer(string name) => Name = name;

    /// <summary>
    /// The layer's name: <c>file</c>, <c>drop-in</c>, <c>environment</c>, <c>command line</c>, <c>topic</c>, or a source in the hosting
    /// program.
    /// </summary>
    public string Name { get; }

    public IReadOnlyDictionary<string, ConfigValue> Values => _values;

    /// <summary>The errors found while the layer was read.</summary>
    public IReadOnlyList<ConfigProblem> Problems => _problems;

    /// <summary>A layer that sets nothing.</summary>
    public static ConfigLayer Empty(string name) => new(name);

    /// <summary>Reads a layer from JSON text.</summary>
    /// <param name="name">The layer's name.</param>
    /// <param name="place">The file or topic, for messages.</param>
    public static ConfigLayer OfJson(string name, string place, ReadOnlySpan<byte> utf8)
    {
        var layer = new ConfigLayer(name);
        var found = new SpecProblems();
        var root = JsonSpecReader.Read(utf8, place, found);
        foreach (var problem in found.All)
        {
            layer._problems.Add(new("", problem.ToString()));
        }

        if (root is SpecMapping mapping)
        {
            layer.Take(mapping, string.Empty);
        }
        else if (root is not null)
        {
            layer._problems.Add(new("", $"{place}: a configuration must be a mapping, but this is {root.Kind}"));
        }

        return layer;
    }

    /// <summary>A layer that could not be read.</summary>
    public static ConfigLayer Unreadable(string name, string why)
    {
        var layer = new ConfigLayer(name);
        layer._problems.Add(new("", why));
        return layer;
    }

    /// <summary>Reads variables such as <c>FLAMEEDGE_AGENT_BROKER__URL=…</c>. The part after the prefix is not case-sensitive.</summary>
    public static ConfigLayer OfEnvironment(IEnumerable<KeyValuePair<string, string>> variables)
    {
        var layer = new ConfigLayer("environment");
        foreach (
            var (name, text) in variables
                .Where(variable => variable.Key.StartsWith(VariablePrefix, StringComparison.Ordinal))
                .OrderBy(variable => variable.Key, StringComparer.Ordinal)
        )
        {
            var path = name[VariablePrefix.Length..].Replace("__", ".", StringComparison.Ordinal);
            var known = ConfigKeys.All.FirstOrDefault(key => string.Equals(key.Path, path, StringComparison.OrdinalIgnoreCase));
            layer.Take(known?.Path ?? path.ToLowerInvariant(), text, name);
        }

        return layer;
    }

    /// <summary>Reads options and <c>--set key=value</c>. A later option overrides an earlier one.</summary>
    public static ConfigLayer OfCommandLine(IEnumerable<(string Key, string Text, string Place)> options) =>
        OfHost("command line", options);

    /// <summary>Reads a section of the hosting program's configuration.</summary>
    public static ConfigLayer OfConfiguration(IConfigurationSection section) =>
        HostedNode.Of(section, string.Empty) is SpecMapping mapping ? Of("host", mapping) : Empty("host");

    /// <summary>Takes the values of a tree.</summary>
    public static ConfigLayer Of(string name, SpecMapping root)
    {
        var layer = new ConfigLayer(name);
        layer.Take(root, string.Empty);
        return layer;
    }

    /// <summary>Takes values that the hosting program sets in code.</summary>
    public static ConfigLayer OfHost(string name, IEnumerable<(string Key, string Text, string Place)> options)
    {
        var layer = new ConfigLayer(name);
        foreach (var (key, text, place) in options)
        {
            layer.Take(key, text, place);
        }

        return layer;
    }

    /// <summary>Returns a copy without these keys and without the list of problems.</summary>
    public ConfigLayer Without(IEnumerable<string> keys)
    {
        var layer = new ConfigLayer(Name);
        foreach (var (path, value) in _values.ExceptBy(keys, value => value.Key, StringComparer.Ordinal))
        {
            layer._values[path] = value;
        }

        return layer;
    }

    /// <summary>Returns a copy with these values added. They replace values that have the same keys.</summary>
    public ConfigLayer With(IEnumerable<KeyValuePair<string, ConfigValue>> others)
    {
        var layer = Without([]);
        foreach (var (path, value) in others)
        {
            layer._values[path] = value;
        }

        return layer;
    }

    /// <summary>Writes the values as JSON that <see cref="OfJson"/> reads, with one member for each dotted key.</summary>
    public byte[] ToJson() =>
        Encoding.UTF8.GetBytes(
            ConfigText.Json(
                new SpecMapping(
                    default,
                    _values
                        .OrderBy(value => value.Key, StringComparer.Ordinal)
                        .Select(value => new SpecEntry(new SpecScalar(default, value.Key), value.Value.Node))
                )
            )
        );

    private void Take(SpecMapping mapping, string above)
    {
        foreach (var entry in mapping.Entries.Where(entry => !SpecMapping.IsComment(entry.Key.Text)))
        {
            var path = above.Length == 0 ? entry.Key.Text : $"{above}.{entry.Key.Text}";
            if (ConfigKeys.Find(path) is not null || ItemKey.Of(path) is not null)
            {
                _values[path] = new(entry.Value, Name, entry.Value.Position.ToString());
            }
            else if (
                entry.Value is SpecMapping inner
                && ConfigKeys.All.Any(key => key.Path.StartsWith(path + ".", StringComparison.Ordinal))
            )
            {
                Take(inner, path);
            }
            else
            {
                Unknown(path, entry.Key.Position.ToString());
            }
        }
    }

    private void Take(string path, string text, string place)
    {
        var key = ConfigKeys.Find(path);
        if (key is null && ItemKey.Of(path) is null)
        {
            Unknown(path, place);
            return;
        }

        var found = new SpecProblems();
        var node =
            key is null ? ItemKey.ValueOf(text, place, found)
            : key.IsTree ? JsonSpecReader.Read(Encoding.UTF8.GetBytes(text), place, found)
            : new SpecScalar(new SpecPosition(place), text, isQuoted: true);
        _problems.AddRange(found.All.Select(problem => new ConfigProblem(path, problem.ToString())));
        if (node is not null)
        {
            _values[path] = new(node, Name, place);
        }
    }

    private void Unknown(string path, string place)
    {
        string[] inner =
        [
            .. ConfigKeys
                .All.Select(key => key.Path)
                .Where(key => key.StartsWith(path + ".", StringComparison.Ordinal))
                .Select(key => key[(path.Length + 1)..]),
        ];
        _problems.Add(
            new(
                path,
                inner.Length > 0
                    ? $"{place}: '{path}' must be a mapping with {string.Join(", ", inner)}, such as {{ \"{path}\": {{ \"{inner[0]}\": … }} }}"
                    : $"{place}: there is no key '{path}'{ConfigKeys.Hint(path)}"
            )
        );
    }
}

/// <summary>A value, and where it comes from.</summary>
/// <param name="Node">The value.</param>
/// <param name="Layer">The layer's name.</param>
/// <param name="Place">File and line, variable, or option.</param>
internal sealed record ConfigValue(SpecNode Node, string Layer, string Place);

/// <summary>An error in a configuration.</summary>
/// <param name="Key">The key; empty for the whole layer.</param>
/// <param name="Message">The location, the wrong value and what is expected.</param>
internal sealed record ConfigProblem(string Key, string Message)
{
    /// <summary>The message with passwords hidden. It is logged, and also published if the error is in the config topic.</summary>
    public string Message { get; } = Passwords.Hide(Message);
}
