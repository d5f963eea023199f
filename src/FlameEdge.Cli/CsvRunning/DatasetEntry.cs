using FlameEdge.Topology.Reading;

namespace FlameEdge.Cli.CsvRunning;

/// <summary>Divides a made job's entry under <c>datasets</c>.</summary>
internal static class DatasetEntry
{
    /// <summary>The entry with only some of its devices, which are chosen by their place.</summary>
    public static SpecMapping Part(SpecMapping entry, Func<int, bool> isKept) =>
        new(entry.Position, entry.Entries.Select(one => one.Key.Text == "devices" ? new(one.Key, Devices(one.Value, isKept)) : one));

    private static SpecNode Devices(SpecNode all, Func<int, bool> isKept) =>
        all switch
        {
            SpecMapping named => new SpecMapping(all.Position, named.Entries.Where((_, at) => isKept(at))),
            SpecSequence listed => new SpecSequence(all.Position, [.. listed.Items.Where((_, at) => isKept(at))]),
            _ => all,
        };
}
