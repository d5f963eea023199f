using System.Text.Json;
using FlameEdge.Live.Devices;
using FlameEdge.State;

namespace FlameEdge.Live.Running;

/// <summary>What an agent remembers of the devices it watches, on disk.</summary>
internal sealed class MonitorStore(IStateStore state)
{
    private const string Collection = "live";

    /// <summary>Everything that is known.</summary>
    public async Task<IReadOnlyList<DeviceMemory>> LoadAsync(CancellationToken cancellationToken) =>
        [.. (await state.ListAsync(Collection, cancellationToken)).Select(entry => Read(entry.Value)).OfType<DeviceMemory>()];

    /// <summary>Keeps what has changed; null forgets a device.</summary>
    public async Task SaveAsync(string dataset, IReadOnlyList<(string Level, DeviceMemory? Memory)> memories, CancellationToken cancellationToken)
    {
        if (memories.Count > 0)
        {
            await state.CommitAsync(
                [.. memories.Select(entry => new StateChange(Collection, $"{dataset}.{entry.Level}", entry.Memory is null ? default(ReadOnlyMemory<byte>?) : JsonSerializer.SerializeToUtf8Bytes(entry.Memory, DeviceJson.Default.DeviceMemory)))],
                cancellationToken);
        }
    }

    // What is damaged is learned anew.
    private static DeviceMemory? Read(byte[] json)
    {
        try
        {
            return JsonSerializer.Deserialize(json, DeviceJson.Default.DeviceMemory);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
