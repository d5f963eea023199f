using System.Text.Json.Nodes;

namespace FlameEdge.Live.HomeAssistant;

/// <summary>The entities that were ever announced for the devices of a dataset. Thread-safe.</summary>
/// <remarks>
/// Home Assistant keeps an entity that a later message omits. It removes an entity that is announced with only its platform.
/// </remarks>
/// <param name="platforms">The platform of each entity of earlier runs, by its key.</param>
internal sealed class AnnouncedEntities(Dictionary<string, string> platforms)
{
    // A message has room for fewer than 200 entities, so this covers those of the present model and of the previous one.
    private const int MaxCount = 400;

    private readonly Lock _gate = new();
    private readonly OrderedDictionary<string, string> _platforms = new(platforms, StringComparer.Ordinal);

    /// <summary>Notes the entities of a message. If there are too many, the oldest removed ones are forgotten.</summary>
    public void Note(JsonObject components)
    {
        lock (_gate)
        {
            foreach (var (key, component) in components)
            {
                if (component?["p"]?.GetValue<string>() is { } platform)
                {
                    _platforms[key] = platform;
                }
            }

            var removed = _platforms.Keys.Where(key => components[key] is JsonObject { Count: 1 });
            foreach (var key in removed.Take(_platforms.Count - MaxCount).ToList())
            {
                _platforms.Remove(key);
            }
        }
    }

    /// <summary>Adds a removal to a message for each earlier entity that the message lacks.</summary>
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
            return new(_platforms, StringComparer.Ordinal);
        }
    }
}
