using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Files;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Agent;

/// <summary>Stores the copies of one trainer's rows in the agent's own state, so that they outlast the folders of the job's runs.</summary>
/// <param name="series">The name of the job's copies, in the form of a generation.</param>
/// <param name="dataset">The trainer's dataset, as the job names it.</param>
internal sealed class StoredCopies(IStateStore state, JobKey series, DatasetId dataset)
{
    private const string Collection = "row_copies";

    /// <summary>Deletes the copies that a task names, as <c>JOB.SERIES</c>.</summary>
    public static async Task DeleteAsync(IStateStore state, IReadOnlyList<string> names, CancellationToken cancellationToken)
    {
        var all = names.Count == 0 ? [] : await state.ListAsync(Collection, cancellationToken);
        var named = all.Where(copies => names.Any(name => copies.Key.StartsWith($"{name}.", StringComparison.Ordinal))).ToList();
        if (named.Count > 0)
        {
            await state.CommitAsync(named.ConvertAll(static copies => new StateChange(Collection, copies.Key, null)), cancellationToken);
        }
    }

    /// <summary>Adds the stored copies to the trainer's dataset. Other datasets stay as they are.</summary>
    /// <param name="id">The name that the job has for the dataset.</param>
    /// <param name="own">The dataset as the agent reads it.</param>
    public async Task<DatasetSpec> AddToAsync(DatasetId id, DatasetSpec own, CancellationToken cancellationToken) =>
        id != dataset || own.Rules != ReadingRules.Current || own is { IsScored: true, HoldOut: 0 }
            ? own
            : own with
            {
                Copies = CopiesJson.Default.RowCopies.TryRead(await state.ReadAsync(Collection, KeyOf(own), cancellationToken))
                    ?? RowCopies.None,
            };

    /// <summary>Stores the copies that a survey has made, if they have changed.</summary>
    public async Task KeepAsync(DatasetSpec own, RowCopies copies, CancellationToken cancellationToken)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(copies, CopiesJson.Default.RowCopies);
        var stored = await state.ReadAsync(Collection, KeyOf(own), cancellationToken);
        if (!json.SequenceEqual(stored))
        {
            await state.CommitAsync([new(Collection, KeyOf(own), json)], cancellationToken);
        }
    }

    private string KeyOf(DatasetSpec own) => $"{series}.{own.Id}";
}

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(RowCopies))]
internal sealed partial class CopiesJson : JsonSerializerContext;
