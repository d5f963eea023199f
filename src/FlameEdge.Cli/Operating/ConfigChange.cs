using System.Text;
using FlameEdge.Agent.Configuration;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Operating;

/// <summary>Sets or removes keys in the text of an agent's <c>config</c> topic. All other keys stay unchanged.</summary>
internal sealed class ConfigChange
{
    private readonly List<(string Path, SpecNode? Value)> _steps = [];

    /// <summary>Reads and checks the options.</summary>
    /// <param name="set">The keys to set, each as <c>key=value</c>. Lists and mappings are written as JSON.</param>
    /// <param name="removed">Keys to remove.</param>
    /// <exception cref="TopologyException">An agent would refuse one of the changes.</exception>
    public static ConfigChange Of(IEnumerable<string> set, IEnumerable<string> removed)
    {
        var change = new ConfigChange();
        foreach (var text in set)
        {
            var (path, value) = text.Split('=', 2) is [{ Length: > 0 } key, var given]
                ? (key, given)
                : throw new TopologyException($"--set '{text}' is not key=value, such as labels.room=kitchen");
            change._steps.Add((path, ValueOf(path, value)));
        }

        foreach (var path in removed)
        {
            RequireKey("--remove", path);
            change._steps.Add((path, null));
        }

        return change;
    }

    /// <summary>True if there is nothing to change.</summary>
    public bool IsEmpty => _steps.Count == 0;

    /// <summary>The text with the changes.</summary>
    /// <param name="json">The present text; empty for none.</param>
    /// <param name="agent">The agent's name, for messages.</param>
    /// <exception cref="TopologyException">The text is not a JSON object.</exception>
    public byte[] Apply(ReadOnlyMemory<byte> json, string agent)
    {
        var problems = new SpecProblems();
        var root = json.IsEmpty ? new SpecMapping(default, []) : JsonSpecReader.Read(json.Span, "config", problems) as SpecMapping;
        if (root is null)
        {
            throw new TopologyException(
                $"the configuration published for {agent} is not a JSON "
                    + $"object{(problems.IsEmpty ? string.Empty : $" ({problems.All[0]})")}. Nothing was changed; "
                    + "--replace writes a new text"
            );
        }

        foreach (var (path, value) in _steps)
        {
            root = PostedItems.WithoutChangesBelow(Without(root, string.Empty, path), path);
            root =
                ItemKey.Of(path) is { } item ? PostedItems.Change(root, path, item, value, agent)
                : value is null ? root
                : With(root, path, value);
        }

        PostedItems.RequireValid(root, _steps.Select(step => ItemKey.Of(step.Path)).OfType<ItemKey>(), agent);
        return Encoding.UTF8.GetBytes(ConfigText.Json(root));
    }

    private static void RequireKey(string option, string path)
    {
        if (ConfigKeys.Find(ItemKey.Of(path)?.List ?? path) is not { } key)
        {
            var list = ItemKey.Lists.FirstOrDefault(one => path.StartsWith($"{one}[", StringComparison.Ordinal));
            var hint = list is null ? ConfigKeys.Hint(path) : $" (name the item: {list}.NAME.KEY)";
            throw new TopologyException($"{option} '{path}': there is no such key{hint}; docs/reference/configuration.md lists them");
        }

        if (!key.IsRemote)
        {
            throw new TopologyException($"{option} '{path}': only the gateway itself sets this key");
        }
    }

    // The value is checked by applying it to empty settings, in the same way as an agent applies it.
    private static SpecNode ValueOf(string path, string text)
    {
        RequireKey("--set", path);
        var layer = ConfigLayer.OfCommandLine([(path, text, $"--set {path}")]);
        var node = layer.Values.GetValueOrDefault(path)?.Node;
        if (ItemKey.Of(path) is { } item && node is not null && layer.Problems.Count == 0)
        {
            return item.Inner.Count == 0 ? PostedItems.WholeItem(item, node) : node;
        }

        var settings = new AgentSettings();
        string[] faults =
        [
            .. layer.Problems.Select(static problem => problem.Message),
            .. (node is null ? null : ConfigKeys.Find(path)?.Apply(path, node, settings))?.Select(static problem => $"{problem}") ?? [],
            .. settings.Telemetry.Refused.Select(static item => item.Text),
            .. settings.Monitors.Refused.Select(static item => item.Text),
        ];
        return node is not null && faults.Length == 0 ? node : throw new TopologyException(string.Join("; ", faults));
    }

    // A key may be written as nested members, or with dots in its name.
    private static SpecMapping Without(SpecMapping mapping, string above, string path)
    {
        var entries = new List<SpecEntry>();
        foreach (var entry in mapping.Entries)
        {
            var full = above + entry.Key.Text;
            if (entry.Value is SpecMapping inner && path.StartsWith($"{full}.", StringComparison.Ordinal))
            {
                var rest = Without(inner, $"{full}.", path);
                if (rest.Entries.Count > 0)
                {
                    entries.Add(entry with { Value = rest });
                }
            }
            else if (full != path)
            {
                entries.Add(entry);
            }
        }

        return new(mapping.Position, entries.AsEnumerable());
    }

    private static SpecMapping With(SpecMapping root, string path, SpecNode value)
    {
        if (path.Split('.', 2) is not [var section, var name])
        {
            return new(root.Position, root.Entries.Append(new(new SpecScalar(default, path), value)));
        }

        SpecEntry added = new(new SpecScalar(default, name), value);
        return root[section] is SpecMapping inner
            ? new(
                root.Position,
                root.Entries.Select(entry =>
                    entry.Key.Text == section ? entry with { Value = new SpecMapping(inner.Position, inner.Entries.Append(added)) } : entry
                )
            )
            : new(root.Position, root.Entries.Append(new(new SpecScalar(default, section), new SpecMapping(default, [added]))));
    }
}
