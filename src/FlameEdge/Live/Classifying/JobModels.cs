using System.Buffers;
using System.Text.Json;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Live.Classifying;

/// <summary>Models of jobs that a device's monitors use: the agent hears which there are and fetches them, the monitors open them. Thread-safe.</summary>
/// <param name="state">Where they are kept.</param>
public sealed class JobModels(IStateStore state)
{
    private const string Collection = "live_models";
    private readonly IBlobStore _blobs = state.BlobsOf(new WorkerId("live_0"));
    private volatile IReadOnlyList<string> _uses = [];
    private volatile IReadOnlyDictionary<string, string> _offered = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>The models that monitors want, such as <c>machines</c> or <c>machines@3fa1c0de</c>.</summary>
    public IReadOnlyList<string> Uses => _uses;

    /// <summary>The controller has these for them, by SHA-256.</summary>
    public void Offer(IReadOnlyDictionary<string, string> models) => _offered = models;

    /// <summary>What is offered and not here yet.</summary>
    /// <exception cref="StateException">The disk cannot be read.</exception>
    public async Task<IReadOnlyList<(string Model, string Hash)>> MissingAsync(CancellationToken cancellationToken)
    {
        var wanted = _offered.Where(model => _uses.Contains(model.Key)).Select(static model => (model.Key, model.Value)).ToList();
        return wanted.Count == 0 ? [] : [.. wanted.ExceptBy(await _blobs.ListAsync(cancellationToken), static model => model.Value)];
    }

    /// <summary>Keeps a model's file.</summary>
    /// <exception cref="StateException">The disk cannot be written.</exception>
    public async Task KeepAsync(ReadOnlyMemory<byte> file, CancellationToken cancellationToken) =>
        await _blobs.PutAsync(new ReadOnlySequence<byte>(file), cancellationToken);

    /// <summary>The newest version of a model that is offered; null for none.</summary>
    internal string? NewestOf(string model) => _offered.GetValueOrDefault(model);

    /// <summary>The file here whose SHA-256 begins so; null for none.</summary>
    internal async Task<string?> FindAsync(string version, CancellationToken cancellationToken) =>
        (await _blobs.ListAsync(cancellationToken)).FirstOrDefault(hash => hash.StartsWith(version, StringComparison.Ordinal));

    /// <summary>A file; null while it is not here.</summary>
    internal async Task<byte[]?> ReadAsync(string hash, CancellationToken cancellationToken) =>
        await _blobs.ReadAsync(hash, cancellationToken);

    /// <summary>Monitors of these datasets want these models; what others had is given up.</summary>
    internal async Task UseAsync(IReadOnlyDictionary<string, string> models, CancellationToken cancellationToken)
    {
        _uses = [.. models.Values.Distinct().Order(StringComparer.Ordinal)];
        var ended = (await state.ListAsync(Collection, cancellationToken))
            .Where(entry => !models.ContainsKey(entry.Key))
            .Select(static entry => new StateChange(Collection, entry.Key, null))
            .ToList();
        if (ended.Count > 0)
        {
            await state.CommitAsync(ended, cancellationToken);
            await SweepAsync(cancellationToken);
        }
    }

    /// <summary>What the monitor of a dataset had; new where it used another model, or none.</summary>
    internal async Task<ModelMemory> RecallAsync(string dataset, string model, CancellationToken cancellationToken) =>
        Read(await state.ReadAsync(Collection, dataset, cancellationToken)) is { } memory && memory.Model == model
            ? memory
            : new() { Model = model };

    /// <summary>Remembers what a monitor has, and gives up files that none needs.</summary>
    internal async Task RememberAsync(string dataset, ModelMemory memory, CancellationToken cancellationToken)
    {
        await state.CommitAsync(
            [new(Collection, dataset, JsonSerializer.SerializeToUtf8Bytes(memory, ModelMemoryJson.Default.ModelMemory))],
            cancellationToken
        );
        await SweepAsync(cancellationToken);
    }

    private async Task SweepAsync(CancellationToken cancellationToken)
    {
        var needed = (await state.ListAsync(Collection, cancellationToken))
            .SelectMany(entry => Read(entry.Value)?.Needed ?? [])
            .Concat(_offered.Values)
            .ToHashSet(StringComparer.Ordinal);
        foreach (var hash in await _blobs.ListAsync(cancellationToken))
        {
            if (!needed.Contains(hash))
            {
                await _blobs.DeleteAsync(hash, cancellationToken);
            }
        }
    }

    // What is damaged is made anew from what the controller offers.
    private static ModelMemory? Read(byte[]? json)
    {
        try
        {
            return json is null ? null : JsonSerializer.Deserialize(json, ModelMemoryJson.Default.ModelMemory);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
