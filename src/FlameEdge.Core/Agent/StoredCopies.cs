using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Control.Jobs;
using FlameEdge.Files;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Agent;

/// <summary>Stores the copies of one trainer's rows in the agent's own state, so that they outlast the folders of the job's runs.</summary>
/// <param name="series">The name of the job's copies, in the form of a generation.</param>
/// <param name="dataset">The trainer's dataset, as the job names it.</param>
/// <param name="runs">Which runs are withdrawn; null to go on with the newest copies.</param>
internal sealed class StoredCopies(IStateStore state, JobKey series, DatasetId dataset, CopyRuns? runs)
{
    private const string Collection = "row_copies";

    // The copies as earlier runs have left them. This collection is never listed, because that would read them all.
    private const string Earlier = "earlier_row_copies";

    // The numbers of those runs, the oldest first, and then of the run that has the newest copies.
    private const string Numbers = "row_copy_runs";

    // The controller keeps five versions to go back to.
    private const int MaxEarlier = 5;

    /// <summary>Deletes the copies that a task names, as <c>JOB.SERIES</c>.</summary>
    public static async Task DeleteAsync(IStateStore state, IReadOnlyList<string> names, CancellationToken cancellationToken)
    {
        if (names.Count == 0)
        {
            return;
        }

        var newest = await state.ListAsync(Collection, cancellationToken);
        List<StateChange> changes = [.. newest.Where(IsNamed).Select(static copies => new StateChange(Collection, copies.Key, null))];
        foreach (var (key, json) in (await state.ListAsync(Numbers, cancellationToken)).Where(IsNamed))
        {
            var numbers = CopiesJson.Default.Int32Array.TryRead(json) ?? [];
            changes.AddRange(numbers.SkipLast(1).Select(run => new StateChange(Earlier, KeyOf(key, run), null)));
            changes.Add(new(Numbers, key, null));
        }

        if (changes.Count > 0)
        {
            await state.CommitAsync(changes, cancellationToken);
        }

        bool IsNamed(KeyValuePair<string, byte[]> stored) => names.Any(name => stored.Key.StartsWith($"{name}.", StringComparison.Ordinal));
    }

    /// <summary>Adds the stored copies to the trainer's dataset. Other datasets stay as they are.</summary>
    /// <param name="id">The name that the job has for the dataset.</param>
    /// <param name="own">The dataset as the agent reads it.</param>
    public async Task<DatasetSpec> AddToAsync(DatasetId id, DatasetSpec own, CancellationToken cancellationToken) =>
        id != dataset || own.Rules != ReadingRules.Current || own is { IsScored: true, HoldOut: 0 }
            ? own
            : own with
            {
                Copies = CopiesJson.Default.RowCopies.TryRead(await ReadAsync(KeyOf(own), cancellationToken)) ?? RowCopies.None,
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

    // A null array would convert to an empty document.
    private static StateChange Put(string collection, string key, byte[]? json) =>
        json is null ? new(collection, key, null) : new(collection, key, json);

    private static string KeyOf(string key, int run) => FormattableString.Invariant($"{key}.{run}");

    private string KeyOf(DatasetSpec own) => $"{series}.{own.Id}";

    // A run's first reading sets the last run's copies aside, or goes back to the newest ones that are not withdrawn.
    private async Task<byte[]?> ReadAsync(string key, CancellationToken cancellationToken)
    {
        var newest = await state.ReadAsync(Collection, key, cancellationToken);
        var stored = CopiesJson.Default.Int32Array.TryRead(await state.ReadAsync(Numbers, key, cancellationToken));
        if (runs is null || stored?.LastOrDefault() == runs.Run)
        {
            return newest;
        }

        // Agents up to 0.6.0 stored no number with their copies.
        int[] known = stored is [_, ..] ? stored : [runs.Run - 1];
        int[] kept = [.. known.Where(run => run != runs.Run && !runs.IsWithdrawn(run)).TakeLast(MaxEarlier)];
        List<StateChange> changes = [.. known.SkipLast(1).Except(kept).Select(run => new StateChange(Earlier, KeyOf(key, run), null))];
        if (kept.Contains(known[^1]))
        {
            changes.Add(Put(Earlier, KeyOf(key, known[^1]), newest));
        }
        else
        {
            newest = kept is [.., var last] ? await state.ReadAsync(Earlier, KeyOf(key, last), cancellationToken) : null;
            changes.Add(Put(Collection, key, newest));
        }

        changes.Add(new(Numbers, key, JsonSerializer.SerializeToUtf8Bytes([.. kept, runs.Run], CopiesJson.Default.Int32Array)));
        await state.CommitAsync(changes, cancellationToken);
        return newest;
    }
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
[JsonSerializable(typeof(int[]))]
internal sealed partial class CopiesJson : JsonSerializerContext;
