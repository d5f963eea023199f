namespace FlameEdge.Testing;

/// <summary>
/// The device's program as native code. <c>./test all</c> publishes it once for all projects that start it, while their first tests run.
/// </summary>
public static class NativeAgent
{
    // Two minutes of a processor, which many tests share.
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(25);
    private static readonly string? Folder = Environment.GetEnvironmentVariable("FLAMEEDGE_NATIVE_AGENT") is { Length: > 0 } folder ? folder : null;
    private static readonly Lazy<string?> Executable = new(Find);

    /// <summary>The executable, waited for where it is still being published; null where nobody publishes it.</summary>
    public static string? Published => Executable.Value;

    /// <summary>What the publish printed. The file appears when it is over.</summary>
    public static string Log => File.ReadAllText($"{Folder}.log");

    private static string? Find()
    {
        if (Folder is null)
        {
            return null;
        }

        if (!SpinWait.SpinUntil(() => File.Exists($"{Folder}.log"), Patience))
        {
            throw new TimeoutException($"{Folder} has not been published within {Patience}");
        }

        var program = Path.Combine(Folder, "flame-edge-agent");
        return File.Exists(program) ? program : throw new InvalidOperationException($"the publish of the agent failed:\n{Log}");
    }
}
