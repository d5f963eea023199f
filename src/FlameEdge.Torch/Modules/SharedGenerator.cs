using static TorchSharp.torch;

namespace FlameEdge.Torch.Modules;

/// <summary>Locks torch's process-wide random generator, so that a seed always gives the same numbers.</summary>
internal static class SharedGenerator
{
    private static readonly Lock s_turn = new();

    /// <summary>Takes the lock and seeds the generator with <paramref name="seed"/>. Dispose the result to release the lock.</summary>
    public static Lock.Scope Seed(ulong seed)
    {
        var turn = s_turn.EnterScope();
        manual_seed(unchecked((long)seed));
        return turn;
    }
}
