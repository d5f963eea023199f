using System.Buffers;
using System.Buffers.Binary;
using System.Text.Json;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Agreement;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.Stopping;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Modules;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Federated;

/// <summary>
/// A top aggregator's last committed round as one piece of content, so that the run can continue elsewhere. It holds the checkpoint, the
/// round records and the model.
/// </summary>
internal static class RunSnapshot
{
    /// <summary>The size of the prefix that holds the length of the documents, little-endian.</summary>
    internal const int PrefixBytes = 4;

    private const int LargestHead = 256 << 20;

    /// <summary>
    /// Restores a snapshot into a worker's state before the worker starts. A state that is at the same round or later stays unchanged.
    /// </summary>
    /// <exception cref="PayloadException">The content is not a snapshot, or belongs to another worker.</exception>
    public static async Task PutAsync(IStateStore state, WorkerId worker, ReadOnlyMemory<byte> content, CancellationToken cancellationToken)
    {
        var (head, model, held) = Read(worker, content);
        var checkpoint = FederatedJson.Read(
            JsonSerializer.SerializeToUtf8Bytes(head.Checkpoint, FederatedJson.Default.JsonElement),
            FederatedJson.Default.Checkpoint
        );
        var own = (await state.ListAsync(Checkpoints.Collection, cancellationToken))
            .Where(entry => IsOf(worker, entry.Key))
            .Select(entry => FederatedJson.Read(entry.Value, FederatedJson.Default.Checkpoint))
            .ToList();
        if (own.Exists(known => known.Run == checkpoint.Run && known.Round >= checkpoint.Round))
        {
            return;
        }

        var blob = await state.BlobsOf(worker).PutAsync(new(model), cancellationToken);
        if (
            blob != checkpoint.Blob
            || (!held.IsEmpty && await state.BlobsOf(worker).PutAsync(new(held), cancellationToken) != checkpoint.Held)
        )
        {
            throw new PayloadException($"the checkpoint for {worker} contains a model that does not match its hash");
        }

        var best = head.BestBytes is { } length ? content[^length..] : head.Best;
        if (!best.IsEmpty)
        {
            await state.BlobsOf(worker).PutAsync(new(best), cancellationToken);
        }

        List<StateChange> changes =
        [
            .. head.Rounds.Select(round => new StateChange(
                Checkpoints.RoundsCollection,
                round.Key,
                JsonSerializer.SerializeToUtf8Bytes(round.Value, FederatedJson.Default.JsonElement),
                IsManifest: true
            )),
        ];
        changes.Add(
            new StateChange(
                Checkpoints.Collection,
                head.Key,
                JsonSerializer.SerializeToUtf8Bytes(head.Checkpoint, FederatedJson.Default.JsonElement),
                IsManifest: true
            )
        );
        Add(Selection.SelectedClients.Collection, head.Selection);
        Add(Sampling.SamplerPace.Collection, head.Sampling);
        Add(DescriptionStore.Collection, head.Description);

        await state.CommitAsync(changes, cancellationToken);

        void Add(string collection, JsonElement? known)
        {
            if (known is { } json)
            {
                changes.Add(
                    new StateChange(
                        collection,
                        worker.Value,
                        JsonSerializer.SerializeToUtf8Bytes(json, FederatedJson.Default.JsonElement),
                        IsManifest: true
                    )
                );
            }
        }
    }

    /// <summary>The model of a snapshot, in the float32 format of <see cref="UpdateCodec.Plain"/>.</summary>
    /// <exception cref="PayloadException">The content is not a snapshot.</exception>
    public static ReadOnlyMemory<byte> ModelOf(ReadOnlyMemory<byte> content) => Split(content, "the tool").Model;

    /// <summary>The model of a snapshot, without the state that the job's optimizer keeps between rounds.</summary>
    /// <param name="content">The snapshot.</param>
    /// <param name="job">The job that the snapshot belongs to.</param>
    /// <param name="layout">The tensors of the job's model.</param>
    /// <exception cref="PayloadException">The content is not a snapshot, or holds another model.</exception>
    public static ParameterSet ModelOf(ReadOnlyMemory<byte> content, JobSpec job, ParameterLayout layout)
    {
        using var trainer = OpenWithoutEngine(content, job);
        var kept = new ParameterSet(new ServerStep(job, layout, trainer is null ? null : Features.UpdatesOf(job, trainer)).Kept);
        UpdateCodec.Plain.Decode(new(ModelOf(content)), kept.Layout, kept.Values);
        return ReferenceEquals(kept.Layout, layout) ? kept : new(layout, kept.Values[..layout.Length].ToArray());
    }

    /// <summary>The last committed round, and the data description of the run; null if its workers agreed on none.</summary>
    /// <exception cref="PayloadException">The content is not a snapshot.</exception>
    public static (int Round, DataDescription? Description) OriginOf(ReadOnlyMemory<byte> content)
    {
        var head = Split(content, "the tool").Head;
        var checkpoint = head.Checkpoint.Deserialize(FederatedJson.Default.Checkpoint);
        return (checkpoint?.Round ?? 0, LastRounds.Mark(DescriptionOf(head), checkpoint?.LastRounds));
    }

    /// <summary>The data description and the last score by class; null for what the run lacks. The model is not read.</summary>
    /// <exception cref="PayloadException">The content is not a snapshot.</exception>
    public static (DataDescription? Description, ConfusionMatrix? Matrix) ClassesOf(ReadOnlySequence<byte> content)
    {
        var length = HeadLength(content.Slice(0, Math.Min(PrefixBytes, content.Length)).ToArray(), content.Length, "the controller");
        var head = FederatedJson.Read(content.Slice(PrefixBytes, length).ToArray(), FederatedJson.Default.SnapshotHead);
        var scored = head.Rounds.Values.Select(ReadRound).Where(static round => round.Matrix is not null);
        return (DescriptionOf(head), scored.MaxBy(static round => round.Round)?.Matrix);
    }

    /// <summary>The round records of a snapshot, oldest first.</summary>
    /// <exception cref="PayloadException">The content is not a snapshot.</exception>
    public static IReadOnlyList<RoundResult> RoundsOf(ReadOnlyMemory<byte> content) =>
        [.. Split(content, "the tool").Head.Rounds.Values.Select(ReadRound).OrderBy(static round => round.Round)];

    /// <summary>The tensors of the user's module; null for other models, and if an agent before 0.5.0 has taken the snapshot.</summary>
    /// <exception cref="PayloadException">The content is not a snapshot.</exception>
    internal static ModuleTensors? ModuleOf(ReadOnlyMemory<byte> content)
    {
        var (head, model, _) = Split(content, "the tool");
        var json = JsonSerializer.SerializeToUtf8Bytes(head.Checkpoint, FederatedJson.Default.JsonElement);
        return FederatedJson.Read(json, FederatedJson.Default.Checkpoint).Module?.Checked(maxValues: model.Length / sizeof(float));
    }

    // The server state of a model without an engine depends on the number of features, which the model's layout does not show.
    private static ITrainer? OpenWithoutEngine(ReadOnlyMemory<byte> content, JobSpec job)
    {
        var description = OriginOf(content).Description;
        var shape = job.Model?.Input ?? description?.SampleShape;
        var outputs = job.Model?.Classes ?? description?.Count;
        return job.Model is { } model && shape is not null && outputs is { } count
            ? Features.OpenWithoutEngine(model, shape, count, job.Training)
            : null;
    }

    private static DataDescription? DescriptionOf(SnapshotHead head) =>
        head.Description is { } found
            ? DescriptionStore.Parse(JsonSerializer.SerializeToUtf8Bytes(found, FederatedJson.Default.JsonElement))
            : null;

    private static int HeadLength(ReadOnlySpan<byte> start, long total, string reader)
    {
        var length = start.Length < PrefixBytes ? -1 : BinaryPrimitives.ReadInt32LittleEndian(start);
        return length is <= 0 or > LargestHead || length > total - PrefixBytes
            ? throw new PayloadException($"{reader} received content that is not a checkpoint")
            : length;
    }

    private static RoundResult ReadRound(JsonElement json)
    {
        try
        {
            return json.Deserialize(FederatedJson.Default.RoundResult)
                ?? throw new PayloadException("a checkpoint has an empty record of a round");
        }
        catch (JsonException error)
        {
            throw new PayloadException($"a checkpoint has an unreadable record of a round: {error.Message}", error);
        }
    }

    private static (SnapshotHead Head, ReadOnlyMemory<byte> Model, ReadOnlyMemory<byte> Held) Read(
        WorkerId worker,
        ReadOnlyMemory<byte> content
    )
    {
        var (head, model, held) = Split(content, worker.Value);
        return head.Worker == worker.Value && IsOf(worker, head.Key) && head.Rounds.Keys.All(key => IsOf(worker, key))
            ? (head, model, held)
            : throw new PayloadException($"the checkpoint for {worker} belongs to {head.Worker}");
    }

    private static (SnapshotHead Head, ReadOnlyMemory<byte> Model, ReadOnlyMemory<byte> Held) Split(
        ReadOnlyMemory<byte> content,
        string reader
    )
    {
        var length = HeadLength(content.Span, content.Length, reader);
        var head = FederatedJson.Read(content.Slice(PrefixBytes, length).Span, FederatedJson.Default.SnapshotHead);
        var rest = content[(PrefixBytes + length)..];
        var best = head.BestBytes ?? 0;
        var model = head.ModelBytes ?? (rest.Length - best);
        return best >= 0 && model >= 0 && model <= rest.Length - best
            ? (head, rest[..model], rest[model..^best])
            : throw new PayloadException($"{reader} received an incomplete checkpoint");
    }

    /// <summary>Whether a document's key is one of this worker's.</summary>
    internal static bool IsOf(WorkerId worker, string key) =>
        key.StartsWith($"{worker}.", StringComparison.Ordinal) && !key.Contains('/', StringComparison.Ordinal);
}

/// <summary>The documents of a snapshot.</summary>
/// <param name="Worker">The aggregator that the snapshot belongs to.</param>
/// <param name="Key">The checkpoint's key.</param>
/// <param name="Checkpoint">The checkpoint.</param>
/// <param name="Rounds">The round records up to the checkpoint.</param>
/// <param name="ModelBytes">
/// The length of the model, if the workers' copy of the model follows it; null without such a copy.
/// </param>
/// <param name="Selection">The selector's knowledge of the workers and its last choice; null if all workers take part.</param>
/// <param name="Sampling">Threshold and deadline of its sampler; null without one.</param>
/// <param name="Description">Classes and features of the run; null if its workers agreed on none.</param>
/// <param name="Best">The model of the best round, if that is an earlier one and the run may still end with it.</param>
/// <param name="BestBytes">The length of that model, if it ends the snapshot instead; null otherwise.</param>
internal sealed record SnapshotHead(
    string Worker,
    string Key,
    JsonElement Checkpoint,
    IReadOnlyDictionary<string, JsonElement> Rounds,
    int? ModelBytes = null,
    JsonElement? Selection = null,
    JsonElement? Sampling = null,
    JsonElement? Description = null,
    byte[]? Best = null,
    int? BestBytes = null
);
