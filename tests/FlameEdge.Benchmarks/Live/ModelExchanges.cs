using System.Diagnostics;
using System.Globalization;
using FlameEdge.LiteDb;
using FlameEdge.Live.Classifying;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Benchmarks.Live;

/// <summary>
/// Kills an <see cref="ExchangingMonitor"/> again and again, and compares what is on its disk with what people have seen.
/// </summary>
internal sealed class ModelExchanges
{
    // By then each class has all the answers that are kept of it.
    private const int Settled = 250;
    private const int MostLinesOfLife = 200;
    private const int Seed = 1;
    private static readonly TimeSpan s_longestLine = TimeSpan.FromMinutes(1);

    // Longer than a turn takes, so that kills hit all of it.
    private static readonly TimeSpan s_longestDelay = TimeSpan.FromMilliseconds(100);
    private readonly Random _random = new(Seed);
    private readonly string _folder;
    private readonly List<string> _answers = [];
    private DateTimeOffset _time = new(2026, 3, 2, 0, 0, 0, TimeSpan.Zero);
    private int _model;
    private int _given;
    private int _lost;

    private ModelExchanges(string folder) => _folder = folder;

    /// <summary>
    /// Writes how many models were exchanged, how often the monitor was killed, how many answers people gave, how many of them were lost,
    /// and by how many bytes the state has grown since the 250th exchange.
    /// </summary>
    /// <exception cref="InvalidOperationException">The monitor has failed, or another model is on disk than people were told.</exception>
    public static async Task RunAsync(int exchanges, TextWriter output)
    {
        var folder = Directory.CreateTempSubdirectory("live-exchanges-");
        try
        {
            var play = new ModelExchanges(folder.FullName);
            var kills = 0;
            var settled = default(long?);

            // The first model takes nobody's place.
            for (; play._model <= exchanges; kills++)
            {
                await play.LiveAsync();
                await play.CheckAsync();
                settled ??= play._model > Settled ? play.Size() : null;
            }

            output.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{play._model - 1} {kills} {play._given} {play._lost} {play.Size() - (settled ?? 0)}"
                )
            );
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    // Until a random moment.
    private async Task LiveAsync()
    {
        // A program that runs has a path.
        var start = new ProcessStartInfo(Environment.ProcessPath!) { RedirectStandardOutput = true, UseShellExecute = false };
        string[] own = Path.GetFileNameWithoutExtension(start.FileName) == "dotnet" ? [typeof(ModelExchanges).Assembly.Location] : [];
        foreach (var argument in own.Concat(["live-exchanging", _folder, $"{_time.ToUnixTimeSeconds()}", $"{_model}"]))
        {
            start.ArgumentList.Add(argument);
        }

        using var process = Process.Start(start)!; // Null only with the shell.
        try
        {
            for (var rest = _random.Next(1, MostLinesOfLife); rest > 0; rest--)
            {
                Take(
                    await process.StandardOutput.ReadLineAsync().WaitAsync(s_longestLine)
                        ?? throw new InvalidOperationException("the monitor has ended by itself")
                );
            }

            await Task.Delay(_random.NextDouble() * s_longestDelay, TimeProvider.System);
        }
        finally
        {
            process.Kill();
        }

        while (await process.StandardOutput.ReadLineAsync().WaitAsync(s_longestLine) is { } line)
        {
            Take(line);
        }

        await process.WaitForExitAsync().WaitAsync(s_longestLine);
    }

    private void Take(string line)
    {
        var word = line[..line.IndexOf(' ')];
        var rest = line[(line.IndexOf(' ') + 1)..];
        switch (word)
        {
            case "time":
                _time = DateTimeOffset.FromUnixTimeSeconds(long.Parse(rest, CultureInfo.InvariantCulture));
                break;
            case "model":
                _model = int.Parse(rest, CultureInfo.InvariantCulture);
                break;
            default:
                _answers.Add(rest);
                _given++;
                break;
        }
    }

    private async Task CheckAsync()
    {
        await using var state = LiteDbStateStore.Open(_folder, NullLogger.Instance);
        var rows = new AnswerRows(state, ExchangingMonitor.Dataset.Name, RowForm.Of(ExchangingMonitor.Dataset));
        var kept = (await rows.LearnedAsync(CancellationToken.None))
            .Concat(await rows.HeldAsideAsync(CancellationToken.None))
            .Select(static row => ExchangingMonitor.TextOf(row.Class, row.Values))
            .ToHashSet(StringComparer.Ordinal);

        // The oldest answers of a full class give way, also to answers that came to disk just before a kill and that nobody saw
        // acknowledged. So only a gap is a loss.
        foreach (var one in _answers.GroupBy(static answer => answer.Split(' ')[0]).ToList())
        {
            var isFull = kept.Count(answer => answer.Split(' ')[0] == one.Key) >= AnswerRows.MaxPerClass;
            var due = isFull ? one.SkipWhile(answer => !kept.Contains(answer)).ToList() : [.. one];
            _lost += due.Count(answer => !kept.Contains(answer));
            _answers.RemoveAll(answer => answer.Split(' ')[0] == one.Key && !kept.Contains(answer));
        }

        var used = (
            await new JobModels(state).RecallAsync(ExchangingMonitor.Dataset.Name, NumberedModel.Job, CancellationToken.None)
        ).Current;
        _model =
            used == NumberedModel.HashOf(_model + 1) ? _model + 1
            : _model == 0 || used == NumberedModel.HashOf(_model) ? _model
            : throw new InvalidOperationException($"the state holds the model {used ?? "none"} after people were told of number {_model}");
    }

    private long Size() => new DirectoryInfo(_folder).EnumerateFiles("*", SearchOption.AllDirectories).Sum(static file => file.Length);
}
