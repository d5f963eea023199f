using FlameEdge.Testing;

namespace FlameEdge.Scenarios.Kill;

/// <summary>One process of a test that runs workers of a job.</summary>
internal static class WorkerProcess
{
    private static readonly string s_builtTool = Path.Combine(
        AppContext.BaseDirectory,
        OperatingSystem.IsWindows() ? "flame-edge.exe" : "flame-edge"
    );

    /// <summary>The operator's tool.</summary>
    public static string Tool { get; } = File.Exists(s_builtTool) ? s_builtTool : Path.Combine(AppContext.BaseDirectory, "flame-edge.dll");

    /// <summary>
    /// What runs single workers: the device's program where <c>./test all</c> has published it as native code, else the tool, which takes
    /// twenty times as long to start.
    /// </summary>
    public static string Agent => NativeAgent.Published ?? Tool;

    /// <summary>Starts a program with its own environment.</summary>
    /// <param name="program">Which one.</param>
    /// <param name="arguments">Its command line.</param>
    /// <param name="crashAt">The labelled point it dies at; null for none.</param>
    /// <param name="said">Told every line.</param>
    public static RunningProgram Start(
        string program,
        IEnumerable<string> arguments,
        string? crashAt = null,
        Action<string>? said = null
    ) =>
        RunningProgram.Start(
            program,
            arguments,
            environment =>
            {
                environment.Remove("FLAMEEDGE_CRASH_AT");

                // Hundreds of short lives: compile quickly rather than well. What is called often is compiled again, for some learn in code
                // of our own.
                environment["DOTNET_TieredPGO"] = "0";
                if (crashAt is not null)
                {
                    environment["FLAMEEDGE_CRASH_AT"] = crashAt;
                }
            },
            said
        );
}
