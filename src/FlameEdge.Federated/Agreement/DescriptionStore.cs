using System.Text;
using FlameEdge.Models.Description;
using FlameEdge.State;

namespace FlameEdge.Federated.Agreement;

/// <summary>Keeps the description that a run began with, so that a resumed run learns from the same classes and features.</summary>
internal sealed class DescriptionStore(IStateStore state, string key)
{
    /// <summary>The collection of descriptions, by worker.</summary>
    public const string Collection = "descriptions";

    // Every worker, whatever its role, writes to this collection when it starts.
    private const string Incarnations = "incarnations";

    // The rules of a worker's first start. Versions up to 59fe7813 stored none.
    private const string Rules = "rules";

    // Versions up to 3bb77835 stored only the number of the rules, and ignored the description in a model file.
    private const string ModelFiles = "\"model-files\"";

    // Versions up to 0.5.0 knew neither failed reads nor a default scale.
    private const string Scales = "\"scales\"";

    private static readonly byte[] s_firstStart = Encoding.ASCII.GetBytes($"[{DataRules.Current},{ModelFiles},{Scales}]");

    /// <summary>The state change that records the current rules. A worker commits it at its first start in a run.</summary>
    public static StateChange FirstStartOf(string worker) => new(Rules, worker, s_firstStart);

    /// <summary>True if the worker began its run with a version that reads the description in a model file.</summary>
    public Task<bool> ReadsFilesAsync(CancellationToken cancellationToken) => BeganWithAsync(ModelFiles, cancellationToken);

    /// <summary>True if the worker began its run with a version that skips failed reads and offers a <see cref="DefaultScale"/>.</summary>
    public Task<bool> KnowsScalesAsync(CancellationToken cancellationToken) => BeganWithAsync(Scales, cancellationToken);

    /// <summary>The <see cref="DataRules"/> that the worker began its run with.</summary>
    public async Task<int> RulesAsync(CancellationToken cancellationToken) =>
        await state.ReadAsync(Rules, key, cancellationToken) is null ? DataRules.Former : DataRules.Current;

    /// <summary>The stored description as it was written; null if there is none.</summary>
    public async Task<byte[]?> ReadAsync(CancellationToken cancellationToken) => await state.ReadAsync(Collection, key, cancellationToken);

    /// <summary>Makes a description durable.</summary>
    public async Task WriteAsync(byte[] description, CancellationToken cancellationToken) =>
        await state.CommitAsync([new StateChange(Collection, key, description, IsManifest: true)], cancellationToken);

    /// <summary>
    /// True if the state has earlier starts but no description, as older versions leave it. Such a run keeps the rules that it began with.
    /// </summary>
    public async Task<bool> IsOlderAsync(CancellationToken cancellationToken) =>
        await ReadAsync(cancellationToken) is null && (await state.ListAsync(Incarnations, cancellationToken)).Count > 0;

    /// <summary>Reads a stored description.</summary>
    /// <exception cref="Diagnostics.PayloadException">The document is broken.</exception>
    public static DataDescription Parse(byte[] description) => DescriptionText.ReadDescription(description);

    private async Task<bool> BeganWithAsync(string mark, CancellationToken cancellationToken) =>
        Encoding.ASCII.GetString(await state.ReadAsync(Rules, key, cancellationToken) ?? []).Contains(mark, StringComparison.Ordinal);
}
