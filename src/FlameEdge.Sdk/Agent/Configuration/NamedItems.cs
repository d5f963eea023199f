using FlameEdge.Topology;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Agent.Configuration;

/// <summary>A list in a configuration, such as <c>monitors</c>. Its items can be changed by name.</summary>
internal sealed class NamedItems
{
    private const int MaxNames = 10;
    private readonly string _list;
    private readonly List<SpecNode> _items;

    /// <param name="list">One of <see cref="ItemKey.Lists"/>.</param>
    /// <param name="node">The list's value. Any other kind of value counts as an empty list.</param>
    public NamedItems(string list, SpecNode? node)
    {
        _list = list;
        _items = [.. (node as SpecSequence)?.Items ?? []];
    }

    /// <summary>The list with all changes.</summary>
    public SpecSequence Node => new(default, [.. _items]);

    public IEnumerable<string> Names => _items.Select(NameOf).OfType<string>();

    /// <summary>The paths of the items in all named lists, such as <c>monitors.presses</c>.</summary>
    /// <param name="find">Gives the value of a list.</param>
    public static IEnumerable<string> AllOf(Func<string, SpecNode?> find) =>
        ItemKey.Lists.SelectMany(list => new NamedItems(list, find(list)).Names.Select(name => $"{list}.{name}"));

    /// <summary>Sets a key, or adds or replaces a whole item. A null value removes it. Returns the fault, or null.</summary>
    public string? Change(ItemKey key, SpecNode? value)
    {
        var nameKey = ItemKey.NameKeyOf(_list);
        var at = _items.FindIndex(item => NameOf(item) == key.Name);
        if (value is SpecScalar { IsNull: true })
        {
            value = null;
        }

        if (key.Inner.Count == 0 && value is not null)
        {
            return Replace(at, key.Name, value);
        }

        if (at < 0)
        {
            var known = Names.Any() ? $"it has {string.Join(", ", Names.Take(MaxNames))}" : "it is empty";
            return $"{_list} has no item '{key.Name}'; {known}";
        }

        if (key.Inner.Count == 0)
        {
            _items.RemoveAt(at);
            return null;
        }

        if (key.Inner[0] == nameKey)
        {
            return $"'{nameKey}' is the item's name and cannot be changed; add a new item and remove this one";
        }

        _items[at] = Put(_items[at], key.Inner, value);
        return null;
    }

    /// <summary>The reason why an agent would reject an item. Null if the item is valid or does not exist.</summary>
    public string? FaultOf(string name, KindCatalog kinds)
    {
        if (_items.Find(item => NameOf(item) == name) is not { } item)
        {
            return null;
        }

        var settings = new AgentSettings { Kinds = kinds };
        // Each list is a known key, so Find does not return null.
        var fault = ConfigKeys.Find(_list)!.Apply(_list, new SpecSequence(default, [item]), settings);
        var refused = settings
            .Telemetry.Refused.Select(one => $"{one.Key}: {one.Why}")
            .Concat(settings.Monitors.Refused.Select(one => $"{one.Key}: {one.Why}"));
        return fault ?? refused.FirstOrDefault()?.Replace($"{_list}[0]", $"{_list}.{name}", StringComparison.Ordinal);
    }

    private static SpecMapping Put(SpecNode? parent, IReadOnlyList<string> path, SpecNode? value)
    {
        var mapping = parent as SpecMapping ?? new SpecMapping(default, []);
        var inner = path.Count == 1 ? value : Put(mapping[path[0]], [.. path.Skip(1)], value);
        var changed = new SpecMapping(mapping.Position, mapping.Entries.Where(entry => inner is not null || entry.Key.Text != path[0]));
        if (inner is not null)
        {
            changed.Set(new SpecScalar(inner.Position, path[0]), inner);
        }

        return changed;
    }

    private string? Replace(int at, string name, SpecNode value)
    {
        if (value is not SpecMapping || (NameOf(value) ?? name) != name)
        {
            return $"a whole item must be a mapping without another name; to set one key, write {_list}.{name}.KEY";
        }

        var item = Put(value, [ItemKey.NameKeyOf(_list)], new SpecScalar(value.Position, name, isQuoted: true));
        if (at < 0)
        {
            _items.Add(item);
        }
        else
        {
            _items[at] = item;
        }

        return null;
    }

    private string? NameOf(SpecNode item) => (item as SpecMapping)?[ItemKey.NameKeyOf(_list)] is SpecScalar name ? name.Text : null;
}
