namespace FlameEdge.Testing;

/// <summary>
/// The device's program as native code. <c>./test all</c> publishes it once for all projects that start it, while their first tests run.
/// </summary>
public static class NativeAgent
{
    // Two minutes of a processor, which many tests share.
    private static readonly TimeSpan s_patience = TimeSpan.FromMinutes(25);
    private static readonly string? s_folder = Environment.GetEnvironmentVariable("FLAMEEDGE_NATIVE_AGENT") is { Length: > 0 } folder
        ? folder
        : null;
    private static readonly Lazy<string?> s_executable = new(Find);

    /// <summary>The executable, waited for where it is still being published; null where nobody publishes it.</summary>
    public static string? Published => s_executable.Value;

    /// <summary>True if <c>./test all</c> publishes it. It then has no build for AVX2.</summary>
    public static bool IsShared => s_folder is not null;

    /// <summary>What the publish printed. The file appears when it is over.</summary>
    public static string Log => File.ReadAllText($"{s_folder}.log");

    private static string? Find()
    {
        if (s_folder is null)
        {
            return null;
        }

        if (!SpinWait.SpinUntil(() => File.Exists($"{s_folder}.log"), s_patience))
        {
            throw new TimeoutException($"{s_folder} has not been published within {s_patience}");
        }

        var program = Path.Combine(s_folder, "flame-edge-agent");
        return File.Exists(program) ? program : throw new InvalidOperationException($"the publish of the agent failed:\n{Log}");
    }
}
