using System.Buffers;
using System.Collections.Concurrent;
using System.Text.Json;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Live.Classifying;

/// <summary>
/// Stores the models of jobs that an agent's monitors use. The agent fetches the models that its controller offers, and the monitors open
/// them. Thread-safe.
/// </summary>
/// <param name="state">The store for the models.</param>
internal sealed class JobModels(IStateStore state)
{
    private const string Collection = "live_models";
    private readonly IBlobStore _blobs = state.BlobsOf(new WorkerId("live_0"));
    private volatile IReadOnlyList<string> _uses = [];
    private volatile IReadOnlyDictionary<string, string> _offered = new Dictionary<string, string>(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, bool> _lacked = new(StringComparer.Ordinal);

    /// <summary>The models that monitors want, such as <c>machines</c> or <c>machines@3fa1c0de</c>.</summary>
    public IReadOnlyList<string> Uses => _uses;

    /// <summary>Records the models that the controller offers: the SHA-256 of each, by name.</summary>
    public void Offer(IReadOnlyDictionary<string, string> models) => _offered = models;

    /// <summary>The wanted models that are offered but not stored yet.</summary>
    /// <exception cref="StateException">The disk cannot be read.</exception>
    public async Task<IReadOnlyList<(string Model, string Hash)>> MissingAsync(CancellationToken cancellationToken)
    {
        var lacked = CurrentOfTrials?.Where(model => _lacked.ContainsKey(model.Key)) ?? [];
        var wanted = lacked
            .Concat(_offered)
            .Where(model => _uses.Contains(model.Key))
            .Select(static model => (model.Key, model.Value))
            .ToList();
        return wanted.Count == 0 ? [] : [.. wanted.ExceptBy(await _blobs.ListAsync(cancellationToken), static model => model.Value)];
    }

    /// <summary>Stores a model's file.</summary>
    /// <exception cref="StateException">The disk cannot be written.</exception>
    public async Task KeepAsync(ReadOnlyMemory<byte> file, CancellationToken cancellationToken) =>
        await _blobs.PutAsync(new ReadOnlySequence<byte>(file), cancellationToken);

    /// <summary>The versions that the controller has taken back; null before its first offer.</summary>
    internal IReadOnlyList<string>? Withdrawn { get; set; }

    /// <summary>Why the controller offers no model, by the model's name.</summary>
    internal IReadOnlyDictionary<string, string>? Refusals { get; set; }

    /// <summary>The classes that people have given up, by job.</summary>
    internal IReadOnlyDictionary<string, IReadOnlyList<string>>? GivenUp { get; set; }

    /// <summary>For each offered model that is on trial in the fleet, the SHA-256 of the job's current version.</summary>
    internal IReadOnlyDictionary<string, string>? CurrentOfTrials { get; set; }

    /// <summary>Has the current version of a model on trial fetched too, because a monitor has no model yet.</summary>
    internal void WantCurrent(string model) => _lacked[model] = true;

    /// <summary>True if a monitor of this model must not use the file.</summary>
    /// <remarks>One list serves all jobs. So a file that is still offered may have been taken back only from another job.</remarks>
    internal bool IsWithdrawn(LearnedModelName model, string hash) =>
        model.Version is null
        && Withdrawn?.Contains(LearnedModelName.VersionOf(hash)) == true
        && (NewestOf(model.ToString()) != hash || _offered.Keys.All(other => LearnedModelName.Read(other)?.Job == model.Job));

    /// <summary>The newest version of a model that is offered; null for none.</summary>
    internal string? NewestOf(string model) => _offered.GetValueOrDefault(model);

    /// <summary>The SHA-256 of the stored file whose hash begins with this version; null if there is none.</summary>
    internal async Task<string?> FindAsync(string version, CancellationToken cancellationToken) =>
        (await _blobs.ListAsync(cancellationToken)).FirstOrDefault(hash => hash.StartsWith(version, StringComparison.Ordinal));

    /// <summary>Reads a model's file; null if it is not stored.</summary>
    internal async Task<byte[]?> ReadAsync(string hash, CancellationToken cancellationToken) =>
        await _blobs.ReadAsync(hash, cancellationToken);

    /// <summary>Sets the models that monitors want. A removed monitor keeps its record and its files, because it may return.</summary>
    internal void Use(IEnumerable<string> models) => _uses = [.. models.Distinct().Order(StringComparer.Ordinal)];

    /// <summary>Loads the record of a dataset's monitor; a new record if it used another model or none.</summary>
    internal async Task<ModelMemory> RecallAsync(string dataset, string model, CancellationToken cancellationToken) =>
        Read(await state.ReadAsync(Collection, dataset, cancellationToken)) is { } memory && memory.Model == model
            ? memory
            : new() { Model = model };

    /// <summary>Stores a monitor's record, and deletes files that no monitor needs.</summary>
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
            .Concat(CurrentOfTrials?.Values ?? [])
            .ToHashSet(StringComparer.Ordinal);
        foreach (var hash in await _blobs.ListAsync(cancellationToken))
        {
            if (!needed.Contains(hash))
            {
                await _blobs.DeleteAsync(hash, cancellationToken);
            }
        }
    }

    // A damaged record is rebuilt from what the controller offers.
    private static ModelMemory? Read(byte[]? json) => ModelMemoryJson.Default.ModelMemory.TryRead(json);
}
