using System.CommandLine;
using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;
using FlameEdge.Agent;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Verbs;

/// <summary>Runs <c>flame-edge-view.dll</c>, which lies beside the .NET tool and needs ASP.NET Core. The native tool has it inside.</summary>
internal static class ViewProgram
{
    private const string Framework = "Microsoft.AspNetCore.App";
    private static readonly TimeSpan s_stopTimeout = TimeSpan.FromSeconds(10);

    /// <summary>The page's program, if this build contains it.</summary>
    public static Func<string[], Action<string>, TextWriter, Stream?, CancellationToken, Task<int>>? Inside { get; set; }

    /// <summary>
    /// Runs the page's program until it ends or is cancelled. It also ends with this process, because its input closes then.
    /// </summary>
    /// <param name="settings">The program's configuration. Settings without a value are left out.</param>
    /// <param name="streams">The streams for the program's output and errors.</param>
    /// <param name="shown">Converts a line of the program's output, or returns null to leave it out.</param>
    /// <returns>The program's exit code.</returns>
    /// <exception cref="TopologyException">The program is missing, or cannot run on this machine.</exception>
    public static async Task<int> RunAsync(
        IEnumerable<(string Key, string? Value)> settings,
        InvocationConfiguration streams,
        Func<string, string?> shown,
        CancellationToken cancellationToken
    )
    {
        string[] arguments = [.. from setting in settings where setting.Value is not null select $"--{setting.Key}={setting.Value}"];
        return await (
            Inside?.Invoke(arguments, WriteLine, streams.Error, null, cancellationToken)
            ?? RunBesideAsync(arguments, WriteLine, streams.Error, null, cancellationToken)
        );

        void WriteLine(string line) => Write(streams.Output, shown(line));
    }

    /// <summary>Lets the page's program hash a person's password.</summary>
    /// <exception cref="TopologyException">The program is missing, or has failed.</exception>
    public static async Task<string> HashAsync(string password, CancellationToken cancellationToken)
    {
        string[] arguments = ["--hash"];
        List<string> lines = [];
        await using var input = new MemoryStream(Encoding.UTF8.GetBytes(password));
        await using var errors = new StringWriter();
        var code = await (
            Inside?.Invoke(arguments, lines.Add, errors, input, cancellationToken)
            ?? RunBesideAsync(arguments, lines.Add, errors, input, cancellationToken)
        );
        cancellationToken.ThrowIfCancellationRequested();
        return code == ExitCode.Ok && lines is [var hash]
            ? hash
            : throw new TopologyException($"the password could not be hashed: {errors}");
    }

    private static async Task<int> RunBesideAsync(
        string[] arguments,
        Action<string> writeLine,
        TextWriter errors,
        Stream? input,
        CancellationToken cancellationToken
    )
    {
        var program = Path.Combine(AppContext.BaseDirectory, "flame-edge-view.dll");
        if (!File.Exists(program))
        {
            throw new TopologyException(
                "this flame-edge has no dashboard, because it is part of another program; install the .NET tool: "
                    + "dotnet tool install --global FlameEdge.Tool"
            );
        }

        var start = new ProcessStartInfo(DotNet(), ["exec", program, .. arguments])
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardOutputEncoding = Console.Out.Encoding,
            StandardErrorEncoding = Console.Error.Encoding,
        };
        using var process = Process.Start(start)!; // Start returns null only with UseShellExecute.
        var copied = Task.WhenAll(
            CopyAsync(process.StandardOutput, writeLine),
            CopyAsync(process.StandardError, line => Write(errors, line))
        );
        try
        {
            if (input is not null)
            {
                await input.CopyToAsync(process.StandardInput.BaseStream, cancellationToken);
                process.StandardInput.Close();
            }

            await process.WaitForExitAsync(cancellationToken);
        }
        catch (OperationCanceledException)
        {
            await EndAsync(process);
            await copied;
            return ExitCode.Ok;
        }

        await copied;
        return process.ExitCode;
    }

    /// <summary>Finds the <c>dotnet</c> executable of the runtime that runs this process.</summary>
    private static string DotNet()
    {
        var runtime = Path.GetFullPath(RuntimeEnvironment.GetRuntimeDirectory());
        var shared = Path.GetFullPath(Path.Combine(runtime, "..", ".."));
        var frameworks = Path.Combine(shared, Framework);
        return Directory.Exists(frameworks) && Directory.EnumerateDirectories(frameworks, $"{Environment.Version.Major}.*").Any()
            ? Path.Combine(shared, "..", OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet")
            : throw new TopologyException(
                $"the dashboard needs the ASP.NET Core runtime {Environment.Version.Major}, which is missing in {shared}; "
                    + "install it from https://dotnet.microsoft.com/download, "
                    + $"or with a package such as aspnetcore-runtime-{Environment.Version.Major}.0"
            );
    }

    private static async Task EndAsync(Process process)
    {
        process.StandardInput.Close();
        using var timeout = new CancellationTokenSource(s_stopTimeout, TimeProvider.System);
        try
        {
            await process.WaitForExitAsync(timeout.Token);
        }
        catch (OperationCanceledException)
        {
            process.Kill();
        }
    }

    // Copies line by line, so that the page's address appears at once.
    private static async Task CopyAsync(StreamReader from, Action<string> writeLine)
    {
        while (await from.ReadLineAsync() is { } line)
        {
            writeLine(line);
        }
    }

    private static void Write(TextWriter to, string? line)
    {
        if (line is not null)
        {
            to.WriteLine(line);
            to.Flush();
        }
    }
}
