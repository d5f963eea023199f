using System.Text.Json;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>The message around a list of readings. It supplies what a reading lacks, such as its device or its time.</summary>
internal sealed class JsonEnvelope(JsonElement root)
{
    // Each path is searched once, because a message may hold thousands of readings.
    private readonly Dictionary<JsonPath, JsonHit?> _found = [];

    /// <summary>The value at a path; null if the message lacks it.</summary>
    public JsonHit? Locate(JsonPath path) => _found.TryGetValue(path, out var known) ? known : _found[path] = path.Locate(root);
}
