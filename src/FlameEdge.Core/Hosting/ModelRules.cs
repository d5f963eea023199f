using FlameEdge.Federated.Exchange;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Hosting;

/// <summary>Decides which tensors of an ONNX file a run learns. A run that an older version began keeps the tensors that it had.</summary>
internal static class ModelRules
{
    private const string Collection = "rules";

    // The other keys of the collection are workers, whose names end with a number.
    private const string Key = "model";

    /// <summary>Returns the setup's plan, with <see cref="ModelSpec.HasFormerTensors"/> set. Marks the state of a new run.</summary>
    public static async Task<JobPlan> ApplyAsync(JobSetup setup, CancellationToken cancellationToken) =>
        setup.Plan.Job is { Model: { Kind: "onnx" } model } job
        && (setup.HasFormerTensors ?? await IsUnmarkedAsync(setup.State, cancellationToken))
            ? new(job with { Model = model with { HasFormerTensors = true } }, setup.Plan.Workers)
            : setup.Plan;

    private static async Task<bool> IsUnmarkedAsync(IStateStore state, CancellationToken cancellationToken)
    {
        // Another runner on this state writes its mark before anything else, so the mark is read last.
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
