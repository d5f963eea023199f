using Microsoft.Extensions.Configuration;

namespace FlameEdge.Hosting;

/// <summary>The sections that the calls of <c>AddFlameEdge</c> have given, as one. Later changes of their values show.</summary>
internal sealed class JoinedSections(IConfigurationSection first)
{
    private readonly List<IConfigurationSection> _sections = [first];

    /// <summary>The keys of all sections, under the path of the first one that has any.</summary>
    public IConfigurationSection Root
    {
        get
        {
            if (_sections.Count == 1)
            {
                return first;
            }

            var path = (_sections.Find(static section => section.Exists()) ?? first).Path;
            var values = Values().Select(key => KeyValuePair.Create($"{path}:{key.Key}", key.Last().Value));
            return new ConfigurationBuilder().AddInMemoryCollection(values).Build().GetSection(path);
        }
    }

    public void Add(IConfigurationSection section) => _sections.Add(section);

    /// <summary>One message for each key that has different values. It shows no value, which may be a password.</summary>
    public IEnumerable<string> Conflicts() =>
        from key in Values()
        where key.Select(static one => one.Value).Distinct(StringComparer.Ordinal).Skip(1).Any()
        let places = string.Join(" and ", key.Select(static one => one.Path).Distinct())
        select $"the calls of AddFlameEdge give different values for {places}; a host has one set of settings, so remove one value";

    private IEnumerable<IGrouping<string, (string Path, string? Value)>> Values() =>
        _sections
            .SelectMany(static section => section.AsEnumerable(makePathsRelative: true), static (section, one) => (section.Path, One: one))
            .Where(static found => found.One.Value is not null)
            .GroupBy(
                static found => found.One.Key,
                static found => ($"{found.Path}:{found.One.Key}", found.One.Value),
                StringComparer.OrdinalIgnoreCase
            );
}
