using System.Collections.Concurrent;
using System.Text;
using FlameEdge.Rounds;
using FlameEdge.Testing;

namespace FlameEdge.Scenarios.Kill;

/// <summary>A job whose every worker is a process of its own, all meeting at one broker; it stops only what it started.</summary>
internal sealed class FleetOfProcesses : IAsyncDisposable
{
    /// <summary>A bound for whatever must happen at all; a loaded machine is slow, a broken fleet waits for ever.</summary>
    public static readonly TimeSpan Bound = TimeSpan.FromMinutes(5);

    private readonly TemporaryFolder _folder = new();
    private readonly ConcurrentDictionary<string, RunningProgram> _running = new();
    private readonly StringBuilder _history = new();
    private readonly Lock _gate = new();
    private readonly string _broker;
    private readonly Changes _changes = new() { Limit = Bound };
    private int _round;

    public FleetOfProcesses(KillJob job, int brokerPort)
    {
        Job = job;
        _broker = $"mqtt://127.0.0.1:{brokerPort}";
        File.WriteAllText(JobFile, job.Text);
    }

    public KillJob Job { get; }

    public string JobFile => _folder["job.json"];

    /// <summary>The last round the aggregator said to be over.</summary>
    public int Round
    {
        get
        {
            lock (_gate)
            {
                return _round;
            }
        }
    }

    /// <summary>The record of the run, of whoever told its end.</summary>
    public JobResult Result =>
        JobResult.Read(
            PathOf(Job.Tellers.FirstOrDefault(worker => File.Exists(PathOf(worker, "result.json"))) ?? Job.Tellers[0], "result.json")
        );

    /// <summary>True while somebody is there who may tell of rounds.</summary>
    public bool IsGoingOn => Job.Tellers.Any(IsRunning);

    /// <summary>All that all processes have said, in order, for who must find out why.</summary>
    public string History
    {
        get
        {
            lock (_gate)
            {
                return _history.ToString();
            }
        }
    }

    /// <summary>A file below a worker's folder.</summary>
    public string PathOf(string worker, params string[] parts) => _folder[["out", worker, .. parts]];

    /// <summary>Starts every worker.</summary>
    public void StartAll()
    {
        foreach (var worker in Job.Workers)
        {
            Start(worker);
        }
    }

    /// <summary>Starts a worker, or starts it again where it left off.</summary>
    public void Start(string worker, string? crashAt = null, bool isResume = true)
    {
        Note(worker, crashAt is null ? "-- starts" : $"-- starts, to die at {crashAt}");
        _running[worker] = WorkerProcess.Start(
            WorkerProcess.Agent,
            [
                "run",
                JobFile,
                "--broker",
                _broker,
                "--worker",
                worker,
                "--out",
                PathOf(worker),
                .. isResume ? ["--resume"] : Array.Empty<string>(),
            ],
            crashAt,
            line => Heard(worker, line)
        );
    }

    /// <summary>True where a worker's process is dead and has not been started again.</summary>
    public bool WasKilled(string worker) =>
        _running.TryGetValue(worker, out var process) && process.HasEnded && process.ExitCode == RunningProgram.Killed;

    public bool IsRunning(string worker) => _running.TryGetValue(worker, out var process) && !process.HasEnded;

    /// <summary>Kills a worker; false where it had already ended by itself.</summary>
    public async Task<bool> KillAsync(string worker)
    {
        var wasKilled = await _running[worker].KillAsync();
        Note(worker, wasKilled ? "-- killed" : "-- had ended");
        return wasKilled;
    }

    /// <summary>Waits until a worker has died at its labelled point.</summary>
    public async Task CrashedAsync(string worker)
    {
        var code = await ExitAsync(worker);
        Assert.True(code == RunningProgram.Killed, $"{worker} was to be killed and ended with {code}\n{History}");
        Note(worker, "-- died at its point");
    }

    /// <summary>Waits until a worker's process has ended; its exit code.</summary>
    public async Task<int> ExitAsync(string worker)
    {
        var process = _running[worker];
        await UntilAsync(() => process.HasEnded, $"{worker} to end");
        return process.ExitCode;
    }

    /// <summary>Waits until the aggregator has said that a round is over.</summary>
    public async Task RoundAsync(int wanted) => await UntilAsync(() => Round >= wanted || !IsGoingOn, $"round {wanted}");

    /// <summary>Waits until everybody has ended, but for one who stays dead, and demands that they ended well.</summary>
    public async Task EndAsync(string? except = null)
    {
        foreach (var worker in _running.Keys.Where(worker => worker != except))
        {
            var code = await ExitAsync(worker);
            Assert.True(code == 0, $"{worker} ended with {code}\n{History}");
        }
    }

    /// <summary>Waits for a condition. A process that fails by itself ends the wait, because the others would only wait for it.</summary>
    public Task UntilAsync(Func<bool> isMet, string what) =>
        _changes.UntilAsync(
            () =>
            {
                if (isMet())
                {
                    return true;
                }

                var (name, failed) = _running.FirstOrDefault(pair =>
                    pair.Value.HasEnded && pair.Value.ExitCode is not (0 or RunningProgram.Killed)
                );
                if (failed is not null)
                {
                    Assert.Fail($"{name} ended with {failed.ExitCode} while this waited for {what}\n{History}");
                }

                return false;
            },
            () => History,
            what
        );

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _running.Values)
        {
            await process.DisposeAsync();
        }

        _folder.Dispose();
    }

    private void Heard(string worker, string line)
    {
        Note(worker, line);
        if (
            !Job.Tellers.Contains(worker)
            || !line.StartsWith("round ", StringComparison.Ordinal)
            || !int.TryParse(line.AsSpan(6, line.IndexOf('/', StringComparison.Ordinal) - 6), out var number)
        )
        {
            return;
        }

        lock (_gate)
        {
            _round = Math.Max(_round, number);
        }

        _changes.Report();
    }

    private void Note(string worker, string line)
    {
        lock (_gate)
        {
            _history
                .Append(TimeProvider.System.GetLocalNow().ToString("HH:mm:ss.fff"))
                .Append(' ')
                .Append(worker)
                .Append(": ")
                .AppendLine(line);
        }
    }
}
