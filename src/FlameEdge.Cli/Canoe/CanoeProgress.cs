using System.Globalization;
using FlameEdge.Cli.Output;
using FlameEdge.Collaborative.Bench;
using FlameEdge.Diagnostics;
using Spectre.Console;

namespace FlameEdge.Cli.Canoe;

/// <summary>
/// Shows a benchmark's progress as a bar on a terminal. Otherwise it writes a line to standard error when a method has run all its seeds.
/// </summary>
internal sealed class CanoeProgress(TextWriter error, int total)
{
    private readonly Lock _gate = new();
    private ProgressTask? _bar;
    private (string Dataset, string Workload, string Method) _open;
    private int _seeds;
    private int _done;
    private long _since = TimeProvider.System.GetTimestamp();

    /// <summary>Runs <paramref name="work"/>, with a progress bar if there is a terminal.</summary>
    public async Task AroundAsync(Func<Task> work)
    {
        if (
            PlainWriter.Unwrapped(error) != Console.Error
            || Console.IsOutputRedirected
            || Console.IsErrorRedirected
            || !AnsiConsole.Profile.Capabilities.Interactive
        )
        {
            await work();
            Flush();
            return;
        }

        await AnsiConsole
            .Progress()
            .AutoClear(true)
            .Columns(
                new TaskDescriptionColumn { Alignment = Justify.Left },
                new ProgressBarColumn(),
                new PercentageColumn(),
                new RemainingTimeColumn()
            )
            .StartAsync(async context =>
            {
                _bar = context.AddTask("streams are read", maxValue: total);
                await work();
            });
    }

    /// <summary>Counts a finished run.</summary>
    public void Report(BenchStep step)
    {
        lock (_gate)
        {
            _done++;
            var now = (step.Dataset, step.Workload, step.Method);
            if (_bar is not null)
            {
                _bar.Value = Math.Min(_done, total);
                _bar.Description = Terminal.Cell($"{step.Dataset} {step.Workload} {step.Method}");
                return;
            }

            if (_open != now)
            {
                Flush();
                _open = now;
                _seeds = 0;
            }

            _seeds++;
        }
    }

    private void Flush()
    {
        if (_seeds > 0)
        {
            error.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{_open.Dataset} {_open.Workload} {_open.Method}: {_seeds} seeds in {TimeProvider.System.GetElapsedTime(_since).TotalSeconds:0.0} s"
                )
            );
        }

        _since = TimeProvider.System.GetTimestamp();
        _seeds = 0;
    }
}
