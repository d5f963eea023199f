using FlameEdge.Files;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Modules;

/// <summary>A turn at torch's process-wide random generator, so that a seed always gives the same numbers.</summary>
/// <remarks>In a program that is not FlameEdge's own, the generator gets its earlier state back at the end of the turn.</remarks>
internal readonly ref struct SharedGenerator : IDisposable
{
    private static readonly Lock s_turn = new();

    private readonly Tensor? _earlier;

    private SharedGenerator(Tensor? earlier) => _earlier = earlier;

    /// <summary>Takes the lock and seeds the generator with <paramref name="seed"/>. Dispose the result to release the lock.</summary>
    public static SharedGenerator Seed(ulong seed)
    {
        s_turn.Enter();
        try
        {
            // torch.manual_seed would also seed the generators of the program's GPUs.
            using var generator = Generator.Default;
            var earlier = OwnProcess.IsClaimed ? null : generator.get_state().DetachFromDisposeScope();
            generator.manual_seed(unchecked((long)seed));
            return new(earlier);
        }
        catch
        {
            s_turn.Exit();
            throw;
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        try
        {
            using var earlier = _earlier;
            if (earlier is not null)
            {
                using var generator = Generator.Default;
                generator.set_state(earlier);
            }
        }
        finally
        {
            s_turn.Exit();
        }
    }
}
