using System.Text.Json;

namespace FlameEdge.Telemetry.Finding.Products;

/// <summary>A topic for which a product has a rule.</summary>
/// <param name="Name">The folder of the product's profile.</param>
/// <param name="Rule">The first rule that fits. Products are tried in the order of their names.</param>
/// <param name="Meanings">The meaning of each level.</param>
internal sealed record ProductTopic(string Name, ProductRule Rule, string[] Meanings)
{
    // This bounds the work of patterns with two #.
    private const int MaxLevels = 32;

    private static readonly (string Name, ProductRule Rule, TopicPattern Pattern)[] s_rules =
    [
        .. from resource in typeof(ProductTopic).Assembly.GetManifestResourceNames().Order(StringComparer.Ordinal)
        where resource.StartsWith("Products/", StringComparison.Ordinal)
        from rule in Read(resource)
        from topic in rule.Topics
        select (resource.Split('/', '\\')[1], rule, new TopicPattern(topic)),
    ];

    /// <summary>The levels that name the device; none if the rule leaves that open.</summary>
    public List<int> DeviceLevels =>
        [.. Enumerable.Range(0, Meanings.Length).Where(level => Meanings[level] is TopicPattern.Device or TopicPattern.Entity)];

    /// <summary>The levels that name the device's place.</summary>
    public IEnumerable<int> PlaceLevels => Enumerable.Range(0, Meanings.Length).Where(level => Meanings[level] == TopicPattern.Place);

    /// <summary>The level at which the name of a plain value begins; −1 for none.</summary>
    public int FieldLevel =>
        Array.FindIndex(Meanings, static meaning => meaning is TopicPattern.Field or TopicPattern.Fields or TopicPattern.Entity);

    /// <summary>Finds the rule of a topic; null for none.</summary>
    /// <param name="exists">Tells whether the broker has a topic.</param>
    /// <param name="has">Tells whether the topic's messages have a path; null if they are not known.</param>
    public static ProductTopic? Of(string[] levels, Func<string, bool> exists, Func<string, bool>? has = null)
    {
        foreach (var (name, rule, pattern) in levels.Length > MaxLevels ? [] : s_rules)
        {
            if (
                (rule.Has.Length == 0 || has is not null)
                && pattern.Match(levels) is { } meanings
                && (rule.Has.Length == 0 || rule.Has.Any(paths => paths.Split(',').All(path => has?.Invoke(path) == true)))
                && (rule.Beside.Length == 0 || rule.Beside.Any(other => exists(Filled(other, levels))))
            )
            {
                return new(name, rule, meanings);
            }
        }

        return null;
    }

    /// <summary>A topic of the rule, with the given levels in place of <c>=</c>.</summary>
    public static string Filled(string topic, string[] levels) =>
        string.Join('/', topic.Split('/').Select((text, level) => text == "=" && level < levels.Length ? levels[level] : text));

    private static ProductRule[] Read(string resource)
    {
        using var stream = typeof(ProductTopic).Assembly.GetManifestResourceStream(resource) ?? Stream.Null;
        return JsonSerializer.Deserialize(stream, ProductRuleJson.Default.ProductRuleArray) ?? [];
    }
}
