using FlameEdge.Federated.Exchange;
using FlameEdge.State;

namespace FlameEdge.Hosting;

/// <summary>Decides which tensors of an ONNX file a run learns. A run that an older version began keeps the tensors that it had.</summary>
internal static class ModelRules
{
    private const string Collection = "rules";

    // The other keys of the collection are workers, whose names end with a number.
    private const string Key = "model";

    /// <summary>True if the run learns only the tensors that versions up to 3d9c7400 learned. Marks the state of a new run.</summary>
    public static async Task<bool> HasFormerTensorsAsync(JobSetup setup, CancellationToken cancellationToken)
    {
        if (setup.Plan.Job.Model is not { Kind: "onnx" })
        {
            return false;
        }

        if (setup.HasFormerTensors is { } decided)
        {
            return decided;
        }

        // Another runner on this state writes its mark before anything else, so the mark is read last.
        var state = setup.State;
        var hasBegun =
            (await state.ListAsync(JobRunner.Incarnations, cancellationToken)).Count > 0
            || (await state.ListAsync(Checkpoints.Collection, cancellationToken)).Count > 0;
        if (hasBegun)
        {
            return await state.ReadAsync(Collection, Key, cancellationToken) is null;
        }

        await state.CommitAsync([new StateChange(Collection, Key, "1"u8.ToArray())], cancellationToken);
        return false;
    }
}
