namespace FlameEdge.Data;

/// <summary>Reports how far the reading of a long file has come, to the command that shows it.</summary>
internal static class ReadingProgress
{
    // A shorter file is read within a second.
    private const int LongBytes = 16 << 20;

    private static readonly AsyncLocal<Action<string, double>?> s_listener = new();

    /// <summary>Gets a file's path and the share that is read, from any thread. A reading ends with 1. It flows with the calls.</summary>
    public static Action<string, double>? Listener
    {
        get => s_listener.Value;
        set => s_listener.Value = value;
    }

    /// <summary>The function that takes the number of bytes read so far; null for a short file, and without a listener.</summary>
    public static Action<long>? Of(string path, long length) =>
        length >= LongBytes && Listener is { } listener ? read => listener(path, Math.Min(1, (double)read / length)) : null;
}
