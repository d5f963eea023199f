using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Collects from retained messages which devices other agents watch. Thread-safe.</summary>
/// <param name="self">This agent's name. Its own messages are ignored.</param>
internal sealed class OtherAgents(string self)
{
    // These limits are far above any real fleet. They bound the memory if the broker holds junk.
    private const int MaxDevices = 65_536;
    private const int MaxModels = 1024;
    private const int LargestModelBytes = 16 << 10;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, HashSet<(string Agent, string Dataset)>> _watchers = new(StringComparer.Ordinal);
    private readonly Dictionary<(string Agent, string Dataset), DatasetForm> _forms = [];
    private readonly Dictionary<string, HashSet<(string Dataset, string Device)>> _devices = new(StringComparer.Ordinal);
    private int _count;

    public bool HasDevices => _count > 0;

    /// <summary>Grows whenever another agent stops watching a device.</summary>
    public int Freed { get; private set; }

    /// <summary>
    /// Adds a device's state, a list of devices or a dataset's <c>model</c> message. An empty payload removes the earlier entry.
    /// </summary>
    public void Add(LiveTopic topic, ReadOnlyMemory<byte> payload)
    {
        var agent = topic.Agent.Value;
        if (agent == self || !SafeName.IsSafe(agent))
        {
            return;
        }

        lock (_gate)
        {
            try
            {
                Take(topic, payload);
            }
            catch (Exception error) when (error is JsonException or InvalidOperationException or ArgumentException)
            {
                // The message does not come from an agent.
            }
        }
    }

    /// <summary>The agent that watches a device of this name with one of these fields; null for none.</summary>
    public string? WatcherOf(string device, IEnumerable<string> fields)
    {
        lock (_gate)
        {
            return (_watchers.GetValueOrDefault(DeviceName.LevelOf(device)) ?? [])
                .Where(watcher =>
                    _forms.TryGetValue(watcher, out var form) ? form.Fields.Concat(form.States).Intersect(fields).Any() : device.Length > 0
                )
                .Select(static watcher => watcher.Agent)
                .Min(StringComparer.Ordinal);
        }
    }

    /// <summary>The forms that other agents have given a dataset of this name, in the order of the agents' names.</summary>
    public List<DatasetForm> FormsOf(string dataset)
    {
        lock (_gate)
        {
            return
            [
                .. _forms
                    .Where(form => form.Key.Dataset == dataset)
                    .OrderBy(static form => form.Key.Agent, StringComparer.Ordinal)
                    .Select(static form => form.Value),
            ];
        }
    }

    private void Take(LiveTopic topic, ReadOnlyMemory<byte> payload)
    {
        var key = (Agent: topic.Agent.Value, topic.Dataset);
        if (topic.Kind == LiveKind.Model)
        {
            _forms.Remove(key);
            if (
                _forms.Count < MaxModels
                && payload.Length is > 0 and <= LargestModelBytes
                && SafeName.IsSafe(key.Dataset)
                && DatasetForm.Of(key.Agent, JsonNode.Parse(payload.Span)) is { } form
            )
            {
                _forms[key] = form;
            }
        }
        else if (topic.Kind == LiveKind.State && payload.IsEmpty)
        {
            Free(key, topic.Device);
        }
        else if (topic.Kind == LiveKind.State)
        {
            Note(key, topic.Device);
        }
        else if (topic.Kind == LiveKind.Devices && payload.Length <= LiveTopic.LongestListBytes)
        {
            TakeList(key.Agent, payload.IsEmpty ? null : JsonNode.Parse(payload.Span));
        }
    }

    // A search reads states only at its start. Later, a complete list shows which devices are free.
    private void TakeList(string agent, JsonNode? list)
    {
        HashSet<(string Dataset, string Device)> listed =
        [
            .. from dataset in list?["datasets"]?.AsObject() ?? []
            from device in dataset.Value?.AsArray() ?? []
            select (dataset.Key, $"{device}"),
        ];
        if (list?["more"] is null && _devices.TryGetValue(agent, out var known))
        {
            known.Except(listed).ToList().ForEach(one => Free((agent, one.Dataset), one.Device));
        }

        foreach (var (dataset, device) in listed)
        {
            Note((agent, dataset), device);
        }
    }

    private void Free((string Agent, string Dataset) watcher, string device)
    {
        if (_watchers.TryGetValue(device, out var watchers) && watchers.Remove(watcher))
        {
            _count--;
            Freed++;
            var own = _devices[watcher.Agent];
            own.Remove((watcher.Dataset, device));
            if (own.Count == 0)
            {
                _devices.Remove(watcher.Agent);
            }

            if (watchers.Count == 0)
            {
                _watchers.Remove(device);
            }
        }
    }

    private void Note((string Agent, string Dataset) watcher, string device)
    {
        if (_count < MaxDevices && SafeName.IsSafe(device) && SafeName.IsSafe(watcher.Dataset))
        {
            _count += (_watchers.GetValueOrDefault(device) ?? (_watchers[device] = [])).Add(watcher) ? 1 : 0;
            (_devices.GetValueOrDefault(watcher.Agent) ?? (_devices[watcher.Agent] = [])).Add((watcher.Dataset, device));
        }
    }
}
