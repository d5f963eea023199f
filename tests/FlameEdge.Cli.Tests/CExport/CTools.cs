using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.CExport;

/// <summary>Runs compilers and the programs that they make.</summary>
internal static class CTools
{
    public static readonly string[] Warnings = ["-Wall", "-Wextra", "-pedantic", "-Wshadow", "-Werror"];

    public static readonly string[] Sanitizers = ["-fsanitize=address,undefined", "-fno-sanitize-recover=all"];

    public static string Source(string name) =>
        Path.Combine(SharedData.RepositoryRoot, "tests", "FlameEdge.Cli.Tests", "CExport", "Programs", name);

    /// <summary>Returns the output of a program that must succeed. Skips the test if the program is not installed.</summary>
    public static async Task<string> RunAsync(string program, params string[] arguments)
    {
        var folders = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator);
        Assert.SkipUnless(
            folders.Any(folder => File.Exists(Path.Combine(folder, program))),
            $"{program} is not installed (run ./test setup)"
        );

        // The search for leaks needs ptrace, which containers may forbid.
        await using var running = RunningProgram.Start(program, arguments, static names => names["ASAN_OPTIONS"] = "detect_leaks=0");
        var (code, output, error) = await running.EndAsync();
        Assert.True(code == 0, $"{program} ended with {code}: {error}");
        return output;
    }

    /// <summary>Returns the output of a command of the tool that must succeed.</summary>
    public static async Task<string> ToolAsync(params string[] arguments)
    {
        var outcome = await Outcome.OfAsync(arguments);
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Error);
        return outcome.Output;
    }
}
