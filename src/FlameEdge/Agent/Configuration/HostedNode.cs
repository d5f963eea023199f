using System.Globalization;
using FlameEdge.Topology;
using Microsoft.Extensions.Configuration;

namespace FlameEdge.Agent.Configuration;

/// <summary>
/// Converts a section of .NET's configuration back to the tree that was written. .NET turns lists into numbered keys and <c>true</c> into
/// <c>True</c>, and its keys ignore case.
/// </summary>
internal static class HostedNode
{
    /// <param name="path">The section's path in an agent's configuration, such as <c>limits</c>; empty for the root.</param>
    public static SpecNode Of(IConfigurationSection section, string path)
    {
        var position = new SpecPosition(section.Path);
        List<IConfigurationSection> inner = [.. section.GetChildren()];
        if (inner.Count == 0 && path.Length > 0)
        {
            return section.Value switch
            {
                null => new SpecScalar(position, string.Empty, isNull: true),
                "True" or "true" => new SpecScalar(position, "true"),
                "False" or "false" => new SpecScalar(position, "false"),
                var text => new SpecScalar(position, text, isQuoted: true),
            };
        }

        return inner.Count > 0 && ConfigKeys.Find(path) is { IsTree: true } or null && path.Length > 0 && inner.TrueForAll(IsNumbered)
            ? new SpecSequence(
                position,
                [
                    .. inner
                        .OrderBy(static item => int.Parse(item.Key, CultureInfo.InvariantCulture))
                        .Select(item => Of(item, $"{path}.{item.Key}")),
                ]
            )
            : new SpecMapping(
                position,
                inner
                    .Select(item => (Item: item, Path: PathOf(path, item.Key)))
                    .Select(item => new SpecEntry(
                        new SpecScalar(new(item.Item.Path), item.Path[(path.Length > 0 ? path.Length + 1 : 0)..]),
                        Of(item.Item, item.Path)
                    ))
            )
            {
                KeyComparer = StringComparer.OrdinalIgnoreCase,
            };
    }

    private static bool IsNumbered(IConfigurationSection item) =>
        int.TryParse(item.Key, NumberStyles.None, CultureInfo.InvariantCulture, out _);

    // Uses the standard spelling of a known key. Any other name stays as it was written.
    private static string PathOf(string above, string name)
    {
        var path = above.Length == 0 ? name : $"{above}.{name}";
        var known = ConfigKeys
            .All.Select(static key => key.Path)
            .FirstOrDefault(key =>
                key.Equals(path, StringComparison.OrdinalIgnoreCase) || key.StartsWith(path + ".", StringComparison.OrdinalIgnoreCase)
            );
        return known is null ? path : known[..path.Length];
    }
}
