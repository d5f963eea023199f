using System.ComponentModel;
using System.Diagnostics;
using System.IO.Pipes;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Loops;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Trainers;

/// <summary>One run of a trainer's command, with its pipe and its output. Disposing it leaves no process and no file.</summary>
internal sealed class ChildProcess : IAsyncDisposable
{
    // A script closes its pipe before it has printed its traceback and unloaded its libraries.
    private static readonly TimeSpan s_exitWait = TimeSpan.FromSeconds(5);

    // A process that has left the group may keep the output open.
    private static readonly TimeSpan s_outputWait = TimeSpan.FromSeconds(1);

    private readonly CancellationTokenSource _reading = new();
    private readonly LoopSite _site;
    private readonly string _folder;
    private readonly NamedPipeServerStream _stream;
    private readonly Process _process;
    private readonly ChildOutput _output;
    private readonly Task _exit;
    private readonly Task _printing;
    private int _group;

    private ChildProcess(LoopSite site, string folder, NamedPipeServerStream stream, Process process)
    {
        _site = site;
        _folder = folder;
        _stream = stream;
        _process = process;
        _group = process.Id;
        _output = new(site.Log, site.Time);
        _exit = process.WaitForExitAsync(CancellationToken.None);
        _printing = Task.WhenAll(
            Task.Run(() => _output.ReadAsync(process.StandardOutput.BaseStream, isError: false, _reading.Token), CancellationToken.None),
            Task.Run(() => _output.ReadAsync(process.StandardError.BaseStream, isError: true, _reading.Token), CancellationToken.None)
        );
        Pipe = new(stream);
    }

    public ChildPipe Pipe { get; }

    /// <inheritdoc cref="ChildOutput.LastLines"/>
    public string? LastLines => _output.LastLines;

    /// <summary>Starts the command.</summary>
    /// <exception cref="UserCodeException">It cannot be started.</exception>
    public static ChildProcess Start(IReadOnlyList<string> command, LoopSite site)
    {
        string? folder = null;
        NamedPipeServerStream? stream = null;
        try
        {
            folder = Directory.CreateTempSubdirectory("flameedge-").FullName;
            ChildStart.WriteModule(folder);
            var name = OperatingSystem.IsWindows() ? Path.GetFileName(folder) : Path.Combine(folder, "pipe");
            stream = new(
                name,
                PipeDirection.InOut,
                1,
                PipeTransmissionMode.Byte,
                PipeOptions.CurrentUserOnly | PipeOptions.Asynchronous,
                ChildPipe.BufferBytes,
                ChildPipe.BufferBytes
            );
            var start = ChildStart.Of(command, site, folder, OperatingSystem.IsWindows() ? $@"\\.\pipe\{name}" : name);
            return new(site, folder, stream, Process.Start(start) ?? throw new IOException("the system has started no process"));
        }
        catch (Exception error) when (error is Win32Exception or IOException or UnauthorizedAccessException or ArgumentException)
        {
            stream?.Dispose();
            Delete(folder);
            var remedy = error is Win32Exception ? "correct its command" : "it needs a temporary folder with a short path";
            throw site.Failed($"cannot be started; {remedy}", error.Message, error);
        }
    }

    /// <summary>Waits until the script has reached its loop.</summary>
    /// <exception cref="ChildFailedException">It has ended, has sent nonsense, or needs too long.</exception>
    public Task<LoopOffer> ConnectAsync(TimeSpan limit, CancellationToken cancellationToken) =>
        WatchAsync(
            async token =>
            {
                await _stream.WaitForConnectionAsync(token);
                var (offer, group) = await Pipe.ReadHelloAsync(token);

                // If the command is a shell script, the group is that of the program which it starts.
                _group = ProcessGroup.IsOfOthers(group) ? group : _group;
                return offer;
            },
            limit,
            $"has not called flameedge.rounds within {Durations.Text(limit)}; correct the script, or raise rounds.patience",
            cancellationToken
        );

    /// <summary>Runs an exchange, and watches the process: a loader's workers keep the pipe of a dead one open.</summary>
    /// <param name="lateness">What the child has done if the limit expires.</param>
    /// <exception cref="ChildFailedException">The child has ended, has sent nonsense, or needs too long.</exception>
    public async Task<T> WatchAsync<T>(
        Func<CancellationToken, Task<T>> exchange,
        TimeSpan limit,
        string lateness,
        CancellationToken cancellationToken
    )
    {
        using var deadline = new Deadline(limit, _site.Time, cancellationToken);
        using var over = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token);
        var work = exchange(over.Token);
        await Task.WhenAny(work, _exit);
        await over.CancelAsync();
        try
        {
            return await work;
        }
        catch (PayloadException error)
        {
            throw new ChildFailedException("has sent something that is not a message of flameedge.py") { Detail = error.Message };
        }
        catch (Exception error) when (error is IOException or OperationCanceledException && !cancellationToken.IsCancellationRequested)
        {
            if (deadline.IsOver)
            {
                throw new ChildFailedException(lateness) { IsLate = true };
            }

            await Signal.AnyAsync(s_exitWait, _site.Time, cancellationToken, _exit);
            throw new ChildFailedException(
                _exit.IsCompleted && _process.ExitCode != 0
                    ? Ending()
                    : "has left its loop, or has not reached it, before the end of the job"
            );
        }
    }

    /// <summary>Ends the script's loop, and waits until the script has finished.</summary>
    public async Task EndAsync(CancellationToken cancellationToken)
    {
        try
        {
            await Pipe.EndAsync(cancellationToken);
        }
        catch (IOException)
        {
            // The child has ended already.
        }

        await _exit.WaitAsync(cancellationToken);
        if (_process.ExitCode != 0)
        {
            _site.Say($"warning: after its last round, the trainer '{_site.Trainer}' {Ending()}");
        }
    }

    public async ValueTask DisposeAsync()
    {
        KillAll();
        await Signal.AnyAsync(s_exitWait, TimeProvider.System, CancellationToken.None, _exit);
        await Signal.AnyAsync(s_outputWait, TimeProvider.System, CancellationToken.None, _printing);
        await _reading.CancelAsync();
        await _printing.IgnoreCancellationAsync();
        await _stream.DisposeAsync();

        // A script that has escaped sees its input end, and kills its own group.
        await _process.StandardInput.BaseStream.DisposeAsync();
        _process.StandardOutput.Dispose();
        _process.StandardError.Dispose();
        _process.Dispose();
        _reading.Dispose();
        Delete(_folder);
    }

    private static void Delete(string? folder)
    {
        try
        {
            if (folder is not null)
            {
                Directory.Delete(folder, recursive: true);
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The folder is small, and the system cleans its temporary files.
        }
    }

    private string Ending() =>
        $"has ended with exit code {_process.ExitCode}{(_process.ExitCode == 137 ? " (killed, perhaps for lack of memory)" : "")}";

    private void KillAll()
    {
        try
        {
            _process.Kill(entireProcessTree: true);
        }
        catch (Exception error) when (error is Win32Exception or AggregateException or InvalidOperationException)
        {
            _site.Log($"a process of the trainer '{_site.Trainer}' cannot be killed: {error.Message}");
        }

        ProcessGroup.Kill(_group);
    }
}

/// <summary>A child has not answered. The message names what it did instead, and quotes nothing of it.</summary>
internal sealed class ChildFailedException(string what) : FlameEdgeException(what)
{
    /// <summary>What was wrong with its message; null if it has sent none.</summary>
    public string? Detail { get; init; }

    /// <summary>True if it has exceeded a time limit.</summary>
    public bool IsLate { get; init; }
}
