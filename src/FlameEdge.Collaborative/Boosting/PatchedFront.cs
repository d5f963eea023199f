using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;

namespace FlameEdge.Collaborative.Boosting;

/// <summary>Turns samples into the inputs of a specialist's head, with the common start and a helper's patch. Not thread-safe.</summary>
internal sealed class PatchedFront(NetworkFront front, Patch patch)
{
    /// <summary>The standard deviation of usual inputs is 1. This limit keeps a head's training finite, whatever a patch does.</summary>
    public const float LargestInput = 1000;

    /// <summary>True once an output was not finite. It counted as 0.</summary>
    public bool HasFailed { get; private set; }

    /// <inheritdoc cref="Patch.Divisor"/>
    public float Divisor => patch.Divisor;

    /// <summary>The parameters of the whole network: the common start with the patch.</summary>
    public float[] Parameters()
    {
        float[] parameters = [.. front.Start];
        patch.ApplyTo(front.Layout, parameters);
        return parameters;
    }

    /// <summary>What is subtracted from each output after the division, [width].</summary>
    public float[] Centres()
    {
        var centres = new float[front.Width];
        patch.Centres.AddTo(centres);
        return centres;
    }

    /// <summary>Turns samples [rows, features] into inputs [rows, width].</summary>
    public float[] Apply(ReadOnlyMemory<float> samples)
    {
        var inputs = front.Apply(patch, samples).ToArray();
        var centres = Centres();
        for (var at = 0; at < inputs.Length; at++)
        {
            var isFinite = float.IsFinite(inputs[at]);
            HasFailed |= !isFinite;
            inputs[at] = isFinite
                ? Math.Clamp((inputs[at] / patch.Divisor) - centres[at % centres.Length], -LargestInput, LargestInput)
                : 0;
        }

        return inputs;
    }
}
