using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Diagnostics;
using FlameEdge.Federated;
using FlameEdge.State;
using FlameEdge.Waiting;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>Builds a controller's model files one at a time, because each may need as much memory as its job.</summary>
/// <param name="blobs">Stores the jobs' content and the model files.</param>
internal sealed class ModelMaker(IBlobStore blobs, MakeModel make)
{
    // Building a predictor can take seven times its size in memory.
    private const long LargestWithoutMonitor = 4_000_000;
    private readonly AsyncLock _turn = new();

    /// <summary>Builds and stores a model file. A job waits for the answer, so each failure is an answer too.</summary>
    public async Task<MadeModel> MakeAsync(ModelOrder order, CancellationToken cancellationToken)
    {
        using var turn = await _turn.EnterAsync(cancellationToken);
        var made = new MadeModel(Predictor: null);
        try
        {
            var document = FleetJson.Read((await ReadAsync(order.Document)).Span, FleetJson.Default.JobDocument)
                ?? throw new ModelMismatchException("its job file cannot be read");
            var given = JobText.ValueOf(document.Text, "model", "path") is { } path ? document.Files.GetValueOrDefault(path) : null;
            made = made with { Bytes = Math.Max(await SizeOfAsync(order.Checkpoint), await SizeOfAsync(given)) };
            made = made with
            {
                Lost = order.Earlier is { } earlier ? await CompareAsync(earlier, order.Checkpoint, cancellationToken) : null,
            };
            if (made.Bytes > LargestWithoutMonitor && !order.IsForMonitor)
            {
                return made with { IsPutOff = true };
            }

            var snapshot = await ReadAsync(order.Checkpoint);
            made = made with { Score = await Task.Run(() => ScoreOf(snapshot), cancellationToken) };
            made = made with { KnowsHeldOut = RunSnapshot.OriginOf(snapshot).Description is { KnowsHeldOut: true } };
            var file = await Task.Run(() => make(document, snapshot, ReadAsync), cancellationToken);
            return made with { Predictor = await blobs.PutAsync(new(file), cancellationToken), Bytes = file.Length };
        }
        catch (Exception error) when (!cancellationToken.IsCancellationRequested)
        {
            return made with { Fault = error is FlameEdgeException or IOException ? error.Message : error.ToString() };
        }

        async Task<long> SizeOfAsync(string? hash)
        {
            using var content = hash is null ? null : await blobs.OpenAsync(hash, cancellationToken);
            return content?.Bytes.Length ?? 0;
        }

        async Task<ReadOnlyMemory<byte>> ReadAsync(string hash) =>
            await blobs.ReadAsync(hash, cancellationToken) ?? throw new ModelMismatchException($"content {hash[..12]} is no longer here");
    }

    // The snapshots are not copied into memory, because their models may be large.
    private async Task<LostClasses?> CompareAsync(EarlierVersion earlier, string checkpoint, CancellationToken cancellationToken)
    {
        using var before = await blobs.OpenAsync(earlier.Checkpoint, cancellationToken);
        using var now = await blobs.OpenAsync(checkpoint, cancellationToken);
        try
        {
            return before is null || now is null ? null : LostClasses.Of(before.Bytes, earlier.IsChecked, now.Bytes);
        }
        catch (PayloadException)
        {
            // A damaged earlier version must not cost the new one its predictor.
            return null;
        }
    }

    // The aggregator's messages can be lost.
    private static ModelScore? ScoreOf(ReadOnlyMemory<byte> snapshot) =>
        RunSnapshot.RoundsOf(snapshot) is [.., var last]
            ? ModelScore.Of(last.Accuracy, last.Numbers, last.Loss, last.EvaluationRows, last.Coverage)
            : null;
}

/// <summary>What the controller has made of a checkpoint.</summary>
/// <param name="Predictor">SHA-256 of the file; null if none can be built.</param>
/// <param name="Bytes">The size of that file, or else of the checkpoint.</param>
/// <param name="Fault">Why there is no file.</param>
internal sealed record MadeModel(string? Predictor, long Bytes = 0, ModelScore? Score = null, string? Fault = null, bool IsPutOff = false)
{
    /// <summary>What it has not learned of the classes of <see cref="ModelOrder.Earlier"/>; null if they were not compared.</summary>
    public LostClasses? Lost { get; init; }

    /// <inheritdoc cref="Models.Description.DataDescription.KnowsHeldOut"/>
    public bool KnowsHeldOut { get; init; }
}
