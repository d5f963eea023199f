namespace FlameEdge.Testing;

/// <summary>The device's program as native code. <c>./test all</c> publishes it before the tests, with its build for AVX2.</summary>
public static class NativeAgent
{
    private static readonly string? s_folder = Environment.GetEnvironmentVariable("FLAMEEDGE_NATIVE_AGENT");

    /// <summary>The executable; null if it was not published for this run.</summary>
    public static string? Published => string.IsNullOrEmpty(s_folder) ? null : Path.Combine(s_folder, "flame-edge-agent");

    /// <summary>What the publish printed.</summary>
    public static string Log => File.ReadAllText($"{s_folder}.log");
}
