using FlameEdge.Diagnostics;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Modules;

/// <summary>Checks that the result of a user's <c>forward</c> can be read at all.</summary>
internal static class ModuleOutput
{
    /// <exception cref="UserCodeException">The output is null or disposed.</exception>
    /// <exception cref="ModelMismatchException">The output is not float32.</exception>
    public static Tensor Require(string name, Tensor? output)
    {
        if (output is null || output.IsInvalid)
        {
            throw UserFaults.Unusable(
                UserFaults.Module,
                name,
                "returned null or a disposed tensor; take the result out of your dispose scope with MoveToOuterDisposeScope()"
            );
        }

        return output.dtype == ScalarType.Float32
            ? output
            : throw new ModelMismatchException($"the module '{name}' gives {output.dtype}; let forward return its logits as Float32");
    }
}
