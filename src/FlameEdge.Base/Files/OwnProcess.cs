namespace FlameEdge.Files;

/// <summary>Whether this process runs one of FlameEdge's command lines. In any other program, FlameEdge is a guest.</summary>
/// <remarks>
/// A forced collection stops all threads, and takes seconds in a program with a large heap. So a guest forces one only when work would
/// otherwise not fit. FlameEdge's own programs have small heaps, and also collect to return memory to the system.
/// </remarks>
internal sealed class OwnProcess : IDisposable
{
    private static int s_claims;
    private int _isHeld = 1;

    private OwnProcess() => Interlocked.Increment(ref s_claims);

    /// <summary>True while a command line runs.</summary>
    public static bool IsClaimed => Volatile.Read(ref s_claims) > 0;

    /// <summary>Claims the process until the result is disposed. Only the entry point of a program may call it.</summary>
    public static OwnProcess Claim() => new();

    /// <inheritdoc/>
    public void Dispose() => Interlocked.Add(ref s_claims, -Interlocked.Exchange(ref _isHeld, 0));
}
