using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using FlameEdge.Federated.Agreement;
using FlameEdge.Federated.Exchange;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Federated;

/// <summary>
/// Takes successive snapshots (<see cref="RunSnapshot"/>) of an aggregator. Earlier round records are read only once, so a later snapshot
/// costs only what is new.
/// </summary>
internal sealed class SnapshotSource(IStateStore state, WorkerId worker)
{
    // In a snapshot's text, an unchanged best model is not sent again. But several texts stay in memory, so a large one follows the model.
    private const int MaxBestBytesInText = 4 << 20;

    // A snapshot is one message, which has at most 1 GiB. Without the best model, the run can still move.
    private const long MaxModelBytes = 1_000_000_000;

    private readonly Checkpoints _checkpoints = new(state, worker);
    private RoundRecords _records = new();
    private (string Run, int Round, byte[]? Record) _followed = (string.Empty, 0, null);

    /// <summary>The newest committed round, or null if there is none.</summary>
    public async Task<TakenSnapshot?> TakeAsync(CancellationToken cancellationToken)
    {
        var own = (await state.ListAsync(Checkpoints.Collection, cancellationToken))
            .Where(entry => RunSnapshot.IsOf(worker, entry.Key))
            .OrderByDescending(entry => entry.Key, StringComparer.Ordinal);
        foreach (var (key, json) in own)
        {
            var checkpoint = FederatedJson.Read(json, FederatedJson.Default.Checkpoint);
            if (await state.BlobsOf(worker).ReadAsync(checkpoint.Blob, cancellationToken) is { } model)
            {
                var held = checkpoint.Held is { } blob ? await state.BlobsOf(worker).ReadAsync(blob, cancellationToken) : null;
                var hasRoom = (2L * model.Length) + (held?.Length ?? 0) <= MaxModelBytes;
                var best = hasRoom ? await BestAsync(checkpoint, cancellationToken) : null;
                await FollowAsync(checkpoint, cancellationToken);
                var text = await WriteAsync(key, checkpoint, json, held is null ? null : model.Length, best, cancellationToken);
                byte[]?[] models = [model, held, IsLarge(best) ? best : null];
                return new(checkpoint.Run, checkpoint.Round, text, [.. models.OfType<byte[]>()]);
            }
        }

        return null;
    }

    private static bool IsLarge([NotNullWhen(true)] byte[]? best) => best?.Length > MaxBestBytesInText;

    // A round's record may still get its score; with the next round it is final.
    private async Task FollowAsync(Checkpoint checkpoint, CancellationToken cancellationToken)
    {
        var final = Math.Max(0, checkpoint.Round - 1);
        if (_followed.Run != checkpoint.Run || _followed.Round > final || !await IsStillThereAsync(cancellationToken))
        {
            _records = new();
            _followed = (checkpoint.Run, 0, null);
        }

        while (_followed.Round < final)
        {
            var next = _followed.Round + 1;
            var json = await RecordAsync(next, cancellationToken);
            _records.Add(Entry(next, json));
            _followed = (checkpoint.Run, next, json);
        }
    }

    // A member of a ring may have taken over the history of another.
    private async Task<bool> IsStillThereAsync(CancellationToken cancellationToken) =>
        _followed.Round == 0 || (await RecordAsync(_followed.Round, cancellationToken)).AsSpan().SequenceEqual(_followed.Record);

    private async Task<SnapshotText> WriteAsync(
        string key,
        Checkpoint checkpoint,
        byte[] json,
        int? modelBytes,
        byte[]? best,
        CancellationToken cancellationToken
    )
    {
        var documents = new SnapshotHead(
            worker.Value,
            key,
            JsonElement.Parse(json),
            new Dictionary<string, JsonElement>(),
            modelBytes,
            await OwnAsync(Selection.SelectedClients.Collection, cancellationToken),
            await OwnAsync(Sampling.SamplerPace.Collection, cancellationToken),
            await OwnAsync(DescriptionStore.Collection, cancellationToken),
            Best: IsLarge(best) ? null : best,
            BestBytes: IsLarge(best) ? best.Length : null
        );
        var newest = Entry(checkpoint.Round, await RecordAsync(checkpoint.Round, cancellationToken));

        // The checkpoint comes before the rounds, and cannot contain the text that is searched for here.
        var head = FederatedJson.Write(documents, FederatedJson.Default.SnapshotHead);
        var cut = head.AsSpan().IndexOf("\"rounds\":{}"u8) + "\"rounds\":{"u8.Length;
        var text = new SnapshotText(
            [.. new byte[RunSnapshot.PrefixBytes], .. head[..cut]],
            _records,
            _records.Length,
            [.. newest, .. head[cut..]]
        );
        BinaryPrimitives.WriteInt32LittleEndian(text.Before, text.Length - RunSnapshot.PrefixBytes);
        return text;
    }

    private async Task<byte[]?> BestAsync(Checkpoint checkpoint, CancellationToken cancellationToken) =>
        checkpoint.Stop?.Best?.Blob is { } blob && blob != checkpoint.Blob
            ? await state.BlobsOf(worker).ReadAsync(blob, cancellationToken)
            : null;

    private byte[] Entry(int round, byte[]? record) =>
        record is null
            ? []
            :
            [
                .. _records.Length == 0 ? ""u8 : ","u8,
                (byte)'"',
                .. JsonEncodedText.Encode(_checkpoints.KeyOf(round)).EncodedUtf8Bytes,
                .. "\":"u8,
                .. record,
            ];

    private ValueTask<byte[]?> RecordAsync(int round, CancellationToken cancellationToken) =>
        state.ReadAsync(Checkpoints.RoundsCollection, _checkpoints.KeyOf(round), cancellationToken);

    private async Task<JsonElement?> OwnAsync(string collection, CancellationToken cancellationToken) =>
        await state.ReadAsync(collection, worker.Value, cancellationToken) is { } json ? JsonElement.Parse(json) : null;
}
