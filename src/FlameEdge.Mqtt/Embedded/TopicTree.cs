namespace FlameEdge.Mqtt.Embedded;

/// <summary>Values under topics or filters, indexed by level. Not thread-safe.</summary>
/// <remarks>Nothing here is recursive, because a client may send a topic with thousands of levels.</remarks>
internal sealed class TopicTree<T>
    where T : class
{
    private readonly Node _root = new(null, string.Empty);

    /// <summary>The value under exactly this topic or filter; null for none.</summary>
    public T? this[string path]
    {
        get => path.Split('/').Aggregate((Node?)_root, static (node, level) => node?.Find(level))?.Value;
        set
        {
            var node = path.Split('/').Aggregate(_root, static (node, level) => node.Find(level) ?? node.Add(level));
            node.Value = value;
            for (; node is { Value: null, Children: null or { Count: 0 }, Parent.Children: { } siblings }; node = node.Parent)
            {
                siblings.Remove(node.Level);
            }
        }
    }

    /// <summary>For a tree of filters: the values of those that match a topic.</summary>
    public IEnumerable<T> OfFiltersFor(string topic)
    {
        var levels = topic.Split('/');
        var open = new Stack<(Node? Node, int Depth)>([(_root, 0)]);
        while (open.TryPop(out var next))
        {
            if (next is not ({ } node, var depth))
            {
                continue;
            }

            var takesWildcard = depth > 0 || !IsReserved(topic);
            if (takesWildcard && node.Find("#")?.Value is { } below)
            {
                yield return below;
            }

            if (depth < levels.Length)
            {
                open.Push((levels[depth] is "+" or "#" ? null : node.Find(levels[depth]), depth + 1));
                open.Push((takesWildcard ? node.Find("+") : null, depth + 1));
            }
            else if (node.Value is { } value)
            {
                yield return value;
            }
        }
    }

    /// <summary>For a tree of topics: the values of those that a filter matches.</summary>
    public IEnumerable<T> OfTopicsFor(string filter)
    {
        var levels = filter.Split('/');
        var open = new Queue<(Node Node, int Depth)>([(_root, 0)]);
        while (open.TryDequeue(out var next))
        {
            var (node, depth) = next;
            var level = depth < levels.Length ? levels[depth] : null;
            if (level is null or "#" && node.Value is { } value)
            {
                yield return value;
            }

            if (level is "+" or "#")
            {
                foreach (var child in node.Children?.Values.Where(child => node != _root || !IsReserved(child.Level)) ?? [])
                {
                    open.Enqueue((child, level is "#" ? depth : depth + 1));
                }
            }
            else if (level is not null && node.Find(level) is { } named)
            {
                open.Enqueue((named, depth + 1));
            }
        }
    }

    // In MQTT, a wildcard at the start of a filter does not match these topics.
    private static bool IsReserved(string topic) => topic.StartsWith('$');

    private sealed class Node(Node? parent, string level)
    {
        public Node? Parent { get; } = parent;

        public string Level { get; } = level;

        public Dictionary<string, Node>? Children { get; private set; }

        public T? Value { get; set; }

        public Node? Find(string name) => Children?.GetValueOrDefault(name);

        public Node Add(string name) => (Children ??= new(StringComparer.Ordinal))[name] = new(this, name);
    }
}
