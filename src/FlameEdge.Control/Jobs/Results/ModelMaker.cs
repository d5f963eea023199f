using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Waiting;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>Builds a controller's model files one at a time, because each may need as much memory as its job.</summary>
/// <param name="blobs">Stores the jobs' content and the model files.</param>
internal sealed class ModelMaker(IBlobStore blobs, MakeModel make)
{
    private readonly AsyncLock _turn = new();

    /// <summary>Builds and stores a model file. Returns its SHA-256, or the reason for the failure.</summary>
    public async Task<(string? Model, string? Fault)> MakeAsync(ModelOrder order, CancellationToken cancellationToken)
    {
        using var turn = await _turn.EnterAsync(cancellationToken);
        try
        {
            var document = FleetJson.Read((await ReadAsync(order.Document)).Span, FleetJson.Default.JobDocument)
                ?? throw new ModelMismatchException("its job file cannot be read");
            var snapshot = await ReadAsync(order.Checkpoint);
            return (
                await blobs.PutAsync(new(await Task.Run(() => make(document, snapshot, ReadAsync), cancellationToken)), cancellationToken),
                null
            );
        }
        catch (Exception error)
            when (error is ModelMismatchException or TopologyException or PayloadException or StateException or IOException)
        {
            return (null, error.Message);
        }

        async Task<ReadOnlyMemory<byte>> ReadAsync(string hash) =>
            await blobs.ReadAsync(hash, cancellationToken) ?? throw new ModelMismatchException($"content {hash[..12]} is no longer here");
    }
}
