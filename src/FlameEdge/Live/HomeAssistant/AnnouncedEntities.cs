using System.Text.Json.Nodes;

namespace FlameEdge.Live.HomeAssistant;

/// <summary>The entities that were ever announced for the devices of a dataset. Thread-safe.</summary>
/// <remarks>Home Assistant keeps an entity that a later message omits. It removes one that has nothing but its platform.</remarks>
/// <param name="platforms">The platform of each entity of earlier runs, by its key.</param>
internal sealed class AnnouncedEntities(Dictionary<string, string> platforms)
{
    // A model has a few measured values, with three entities each.
    private const int Most = 200;

    private readonly Lock _gate = new();

    /// <summary>Notes the entities of a message.</summary>
    public void Note(JsonObject components)
    {
        lock (_gate)
        {
            foreach (var (key, component) in components)
            {
                if (platforms.Count < Most && component?["p"]?.GetValue<string>() is { } platform)
                {
                    platforms[key] = platform;
                }
            }
        }
    }

    /// <summary>Adds to a message what removes the earlier entities that it lacks.</summary>
    public void AddRemovals(JsonObject components)
    {
        foreach (var (key, platform) in Copy().Where(entity => !components.ContainsKey(entity.Key)))
        {
            components[key] = new JsonObject { ["p"] = platform };
        }
    }

    /// <summary>The platform of each entity, by its key.</summary>
    public Dictionary<string, string> Copy()
    {
        lock (_gate)
        {
            return new(platforms, StringComparer.Ordinal);
        }
    }
}
