using FlameEdge.Topology;

namespace FlameEdge.Agent.Configuration;

/// <summary>
/// Merges layers. A later value replaces an earlier one. An <see cref="ItemKey"/> changes one item of a list that is already set.
/// </summary>
internal static class LayeredValues
{
    /// <summary>Returns the effective values by key. Changes to items are merged into their lists.</summary>
    /// <param name="layers">The layers, the lowest first.</param>
    /// <param name="kinds">The kinds that the program adds.</param>
    /// <param name="problems">Receives the rejected changes.</param>
    public static Dictionary<string, ConfigValue> Of(IEnumerable<ConfigLayer> layers, KindCatalog kinds, List<ConfigProblem> problems)
    {
        var values = new Dictionary<string, ConfigValue>(StringComparer.Ordinal);
        foreach (var layer in layers)
        {
            List<Change> changes = [];
            foreach (var (path, value) in layer.Values)
            {
                if (ItemKey.Of(path) is { } key)
                {
                    changes.Add(new(path, key, value));
                }
                else
                {
                    values[path] = value;
                }
            }

            // Sorting by path puts a whole item before the keys inside it.
            var ordered = changes.OrderBy(static change => change.Path, StringComparer.Ordinal);
            foreach (var item in ordered.GroupBy(static change => change.Key.Item, StringComparer.Ordinal))
            {
                if (Apply([.. item], values, kinds) is { } fault)
                {
                    problems.AddRange(item.Select(change => new ConfigProblem(change.Path, fault)));
                }
            }
        }

        return values;
    }

    // Applies all changes of an item or none. Some keys are only valid together, and a wrong key must not disable the item.
    private static string? Apply(List<Change> changes, Dictionary<string, ConfigValue> values, KindCatalog kinds)
    {
        var (_, key, first) = changes[0];
        var below = values.GetValueOrDefault(key.List);
        var items = new NamedItems(key.List, below?.Node);
        var fault = changes
            .Select(change => items.Change(change.Key, change.Value.Node) is { } why ? $"{change.Value.Place}: {why}" : null)
            .FirstOrDefault(static why => why is not null)
            ?? items.FaultOf(key.Name, kinds);
        if (fault is null)
        {
            values[key.List] = below is null
                ? first with
                {
                    Node = items.Node,
                }
                : below with
                {
                    Node = items.Node,
                    Place = $"{below.Place}; '{key.Name}' changed by {first.Layer} {first.Place}",
                };
        }

        return fault;
    }

    private sealed record Change(string Path, ItemKey Key, ConfigValue Value);
}
