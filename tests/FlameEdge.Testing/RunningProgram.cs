using System.Diagnostics;
using System.Globalization;
using System.Text;
using Xunit;

namespace FlameEdge.Testing;

/// <summary>A program of ours as a process of its own: started, read, measured, killed as a power cut would.</summary>
public sealed class RunningProgram : IAsyncDisposable
{
    /// <summary>What a shell calls death by SIGKILL.</summary>
    public const int Killed = 128 + 9;

    private static readonly TimeSpan s_patience = TimeSpan.FromMinutes(2);
    private static readonly string s_dotNet =
        Environment.ProcessPath is { } host && Path.GetFileNameWithoutExtension(host) == "dotnet" ? host : "dotnet";
    private readonly Process _process;
    private readonly Action<string>? _said;
    private readonly StringBuilder _output = new();
    private readonly StringBuilder _error = new();
    private readonly Lock _gate = new();

    private RunningProgram(Process process, Action<string>? said)
    {
        _process = process;
        _said = said;
        process.OutputDataReceived += (_, line) => Keep(_output, line.Data);
        process.ErrorDataReceived += (_, line) => Keep(_error, line.Data);
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        Ended = process.WaitForExitAsync();
    }

    /// <summary>Completes when the process has ended and all it said has been read.</summary>
    public Task Ended { get; }

    /// <summary>True from then on.</summary>
    public bool HasEnded => Ended.IsCompleted;

    /// <summary>Its exit code, once it has ended.</summary>
    public int ExitCode => _process.ExitCode;

    /// <summary>Starts a program.</summary>
    /// <param name="program">An executable, or an assembly (<c>.dll</c>) that <c>dotnet</c> runs.</param>
    /// <param name="arguments">Its command line.</param>
    /// <param name="environment">Changes the environment it inherits.</param>
    /// <param name="said">Told every line of either stream.</param>
    public static RunningProgram Start(
        string program,
        IEnumerable<string> arguments,
        Action<IDictionary<string, string?>>? environment = null,
        Action<string>? said = null
    )
    {
        string[] command = program.EndsWith(".dll", StringComparison.Ordinal) ? [s_dotNet, program] : [program];
        var start = new ProcessStartInfo(command[0], [.. command[1..], .. arguments])
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        environment?.Invoke(start.Environment);
        return new(Process.Start(start)!, said); // Started, or it has thrown.
    }

    /// <summary>
    /// Has the runtime compile each method once, quickly rather than well: a program that lives for seconds and computes little takes a
    /// third less of the processor.
    /// </summary>
    public static void CompileQuickly(IDictionary<string, string?> environment)
    {
        environment["DOTNET_TieredPGO"] = "0";
        environment["DOTNET_TC_CallCounting"] = "0";
    }

    /// <summary>Waits for its end, two minutes at most.</summary>
    public async Task<(int Code, string Output, string Error)> EndAsync()
    {
        using var bound = new CancellationTokenSource(s_patience);
        return await EndAsync(bound.Token);
    }

    /// <summary>Waits for its end as long as the caller likes.</summary>
    public async Task<(int Code, string Output, string Error)> EndAsync(CancellationToken cancellationToken)
    {
        await Ended.WaitAsync(cancellationToken);
        lock (_gate)
        {
            return (_process.ExitCode, _output.ToString(), _error.ToString());
        }
    }

    /// <summary>Waits until it has said something that holds <paramref name="text"/>, and gives that line.</summary>
    public async Task<string> SaidAsync(string text)
    {
        await Eventually.HoldsAsync(() => HasEnded || Find() is not null, Written, text);
        Assert.True(Find() is not null, $"it ended without a word of '{text}': {Written()}");
        return Find()!;

        string? Find() => Written().Split('\n').FirstOrDefault(line => line.Contains(text, StringComparison.Ordinal));
    }

    /// <summary>
    /// The most memory it has had for itself so far, in bytes; 0 where it has ended. Pages of its files do not count: the kernel shares and
    /// drops
    /// them, and how many are resident depends on the processor, for which libraries choose their code.
    /// </summary>
    public long MostPrivateBytes()
    {
        try
        {
            var sizes = File.ReadLines($"/proc/{_process.Id}/status")
                .Select(line => line.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries))
                .Where(words => words is ["VmHWM:" or "RssFile:", _, "kB"])
                .ToDictionary(words => words[0], words => long.Parse(words[1], CultureInfo.InvariantCulture) * 1024);
            return sizes.Count == 2 ? sizes["VmHWM:"] - sizes["RssFile:"] : 0;
        }
        catch (IOException)
        {
            return 0;
        }
    }

    /// <summary>Sends a signal, by name.</summary>
    public void Signal(string name)
    {
        using var kill = Process.Start("kill", [$"-{name}", $"{_process.Id}"]);
        kill.WaitForExit();
    }

    /// <summary>SIGKILL; false where it had ended by itself.</summary>
    public async Task<bool> KillAsync()
    {
        _process.Kill();
        await Ended;
        return _process.ExitCode == Killed;
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (!HasEnded)
        {
            await KillAsync();
        }

        _process.Dispose();
    }

    private string Written()
    {
        lock (_gate)
        {
            return _output.ToString() + _error;
        }
    }

    private void Keep(StringBuilder kept, string? line)
    {
        if (line is null)
        {
            return;
        }

        lock (_gate)
        {
            kept.Append(line).Append('\n');
        }

        _said?.Invoke(line);
    }
}
