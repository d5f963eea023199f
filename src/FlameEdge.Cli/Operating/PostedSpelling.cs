using FlameEdge.Agent.Configuration;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Cli.Operating;

/// <summary>Gives a configuration the spelling that agents of every version accept: <c>true</c>, <c>5m</c>, plain bytes.</summary>
internal static class PostedSpelling
{
    /// <summary>Rewrites the values in place, and returns the configuration without comments inside sensors and monitors.</summary>
    public static SpecMapping Of(SpecMapping root)
    {
        // Reading a value corrects its spelling. A change to an agent's own item is read alone, so its faults say nothing.
        foreach (var (path, value) in ConfigLayer.Of("topic", root).Values)
        {
            if (ItemKey.Of(path) is { } key)
            {
                var items = new NamedItems(key.List, null);
                items.Change(key with { Inner = [] }, new SpecMapping(value.Node.Position, []));

                // The reader looks at most keys of a dataset only if it has a file.
                items.Change(key with { Inner = ["path"] }, key.List == "datasets" ? new SpecScalar(value.Node.Position, "any.csv") : null);
                items.Change(key, value.Node);
                items.FaultOf(key.Name, new());
            }
            else
            {
                ConfigKeys.Find(path)?.Apply(path, value.Node, new());
            }
        }

        return new(root.Position, root.Entries.Select(static entry => IsOfSensors(entry.Key.Text) ? WithoutComments(entry) : entry));
    }

    private static bool IsOfSensors(string path) => path.Split('.')[0] is "telemetry" or "monitors";

    private static SpecEntry WithoutComments(SpecEntry entry) => entry with { Value = WithoutComments(entry.Value) };

    private static SpecNode WithoutComments(SpecNode node) =>
        node switch
        {
            SpecSequence list => new SpecSequence(list.Position, [.. list.Items.Select(WithoutComments)]),
            SpecMapping mapping => new SpecMapping(
                mapping.Position,
                mapping.Entries.Where(static entry => !SpecMapping.IsComment(entry.Key.Text)).Select(WithoutComments)
            ),
            _ => node,
        };
}
