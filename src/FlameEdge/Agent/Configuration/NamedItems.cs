using FlameEdge.JobFile.Reading;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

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
    public SpecSequence Node => new(new(string.Empty), [.. _items]);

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

    /// <summary>The reasons why an agent would reject an item, each with its place. Null if the item is valid or does not exist.</summary>
    public string? FaultOf(string name, KindCatalog kinds)
    {
        if (_items.Find(item => NameOf(item) == name) is not { } item)
        {
            return null;
        }

        SpecSequence alone = new(item.Position, [item]);
        var faults = _list switch
        {
            "telemetry" => TelemetryReading.Read(alone, $"{_list}.{name}").Refused.Select(static one => one.Text),
            "monitors" => MonitorReading.Read(alone, $"{_list}.{name}").Refused.Select(static one => one.Text),
            _ => ConfigKeys.Find(_list)?.Apply(_list, alone, new() { Kinds = kinds }).Select(SettingsItem.TextOf) ?? [],
        };
        return string.Join("; ", faults) is { Length: > 0 } text ? text : null;
    }

    private static SpecMapping Put(SpecNode? parent, IReadOnlyList<string> path, SpecNode? value)
    {
        var mapping = parent as SpecMapping ?? new SpecMapping(value?.Position ?? new(string.Empty), []);
        var inner = path.Count == 1 ? value : Put(mapping[path[0]], [.. path.Skip(1)], value);
        var kept = mapping.Entries.Where(entry => inner is not null || !mapping.KeyComparer.Equals(entry.Key.Text, path[0]));
        var changed = new SpecMapping(mapping.Position, kept) { KeyComparer = mapping.KeyComparer };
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
