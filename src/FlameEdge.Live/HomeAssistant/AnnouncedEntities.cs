using System.Text.Json.Nodes;

namespace FlameEdge.Live.HomeAssistant;

/// <summary>The entities that are announced for the devices of a dataset. Thread-safe.</summary>
/// <remarks>
/// Some versions of Home Assistant remove an entity that is announced with only its platform, and others one that a message omits.
/// So a removal takes both messages, and no message omits an entity that stays.
/// </remarks>
/// <param name="platforms">The platform of each entity of earlier runs, by its key.</param>
internal sealed class AnnouncedEntities(Dictionary<string, string> platforms)
{
    private readonly Lock _gate = new();

    // A device that this run has not announced yet has the stored entities.
    private readonly Dictionary<string, Dictionary<string, string>> _ofDevices = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _stored = platforms;
    private Dictionary<string, string> _last = platforms;

    /// <summary>The measured values of the last model that was open; null if they are not known.</summary>
    public AnnouncedNumbers? Numbers { get; set; }

    /// <summary>Notes the entities of a device's message.</summary>
    /// <param name="isWhole">False if the message may lack entities that exist.</param>
    public void Note(string level, JsonObject components, bool isWhole)
    {
        lock (_gate)
        {
            var present = components
                .Where(static one => one.Value is JsonObject { Count: > 1 })
                .Select(static one => KeyValuePair.Create(one.Key, $"{one.Value?["p"]}"))
                .UnionBy(isWhole ? [] : Of(level), static one => one.Key)
                .ToDictionary(StringComparer.Ordinal);

            // Thousands of devices share one list.
            _last = present.SequenceEqual(_last) ? _last : present;
            _ofDevices[level] = _last;
        }
    }

    /// <summary>Adds a removal to a device's message for each entity that its previous message had and this one lacks.</summary>
    public void AddRemovals(string level, JsonObject components)
    {
        lock (_gate)
        {
            foreach (var (key, platform) in Of(level).Where(entity => !components.ContainsKey(entity.Key)))
            {
                components[key] = new JsonObject { ["p"] = platform };
            }
        }
    }

    /// <summary>The platform of each entity that any device has, by its key.</summary>
    public Dictionary<string, string> Copy()
    {
        lock (_gate)
        {
            return _ofDevices
                .Values.Distinct()
                .DefaultIfEmpty(_stored)
                .SelectMany(static own => own)
                .DistinctBy(static one => one.Key)
                .ToDictionary(StringComparer.Ordinal);
        }
    }

    private Dictionary<string, string> Of(string level) => _ofDevices.GetValueOrDefault(level, _stored);
}
