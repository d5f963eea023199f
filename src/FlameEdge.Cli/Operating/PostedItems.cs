using FlameEdge.Agent.Configuration;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Operating;

/// <summary>Changes single items of lists in the text of a <c>config</c> topic.</summary>
/// <remarks>
/// A list in the posted text is changed in place, which agents of every version accept. A change to an agent's local list is posted as a
/// key, because only the agent knows that list.
/// </remarks>
internal static class PostedItems
{
    /// <summary>Returns the text with one change. A null value means <c>--remove</c>.</summary>
    /// <exception cref="TopologyException">The posted list has no such item.</exception>
    public static SpecMapping Change(SpecMapping root, string path, ItemKey key, SpecNode? value, string agent)
    {
        var changed = new SpecMapping(root.Position, root.Entries.AsEnumerable());
        if (root[key.List] is SpecSequence list)
        {
            var items = new NamedItems(key.List, list);
            Require(items.Change(key, value), $"{agent}: ");
            changed.Set(new SpecScalar(default, key.List), items.Node);
        }
        else if (value is not null)
        {
            changed.Set(new SpecScalar(default, path), value);
        }

        return changed;
    }

    /// <summary>Removes earlier changes to the parts of a list or item, because the new value replaces them.</summary>
    public static SpecMapping WithoutChangesBelow(SpecMapping root, string path) =>
        new(
            root.Position,
            root.Entries.Where(entry =>
                ItemKey.Of(entry.Key.Text) is null || !entry.Key.Text.StartsWith($"{path}.", StringComparison.Ordinal)
            )
        );

    /// <summary>Checks the value for a whole item, and returns the item with its name included.</summary>
    /// <exception cref="TopologyException">An agent would refuse the item.</exception>
    public static SpecNode WholeItem(ItemKey key, SpecNode value)
    {
        if (value is SpecScalar { IsNull: true })
        {
            return value;
        }

        var items = new NamedItems(key.List, null);
        Require(items.Change(key, value), $"--set {key.Item}: ");
        Require(items.FaultOf(key.Name, new()), string.Empty);
        return items.Node.Items[0];
    }

    /// <summary>Checks the changed items of the lists in the text.</summary>
    /// <exception cref="TopologyException">The agent would refuse one of the items.</exception>
    public static void RequireValid(SpecMapping root, IEnumerable<ItemKey> changed, string agent)
    {
        foreach (var key in changed)
        {
            Require(new NamedItems(key.List, root[key.List]).FaultOf(key.Name, new()), $"{agent}: ");
        }
    }

    private static void Require(string? fault, string prefix)
    {
        if (fault is not null)
        {
            throw new TopologyException($"{prefix}{fault}. Nothing was published");
        }
    }
}
