using System.Globalization;
using FlameEdge.Cli.Output;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Live.Playing;

namespace FlameEdge.Cli.Replaying;

/// <summary>Writes the files of a replay: the picture, the table of alarms, the scores and the page.</summary>
internal sealed class ReplayFiles
{
    private readonly ReplayRequest _request;
    private readonly string _table;

    /// <exception cref="TopologyException">An output file would overwrite an input file.</exception>
    public ReplayFiles(ReplayRequest request)
    {
        _request = request;
        _table = Path.Combine(request.Folder, "alarms.csv");
        var read = request.Recording.Paths.Append(request.Faults).Append(request.Telemetry).OfType<string>().Where(File.Exists);
        foreach (var (option, written) in new[] { ("--scores", request.Scores), ("--out", _table) })
        {
            if (written is not null && (written.Length == 0 || read.Any(path => Path.GetFullPath(path) == Path.GetFullPath(written))))
            {
                var problem = written.Length == 0 ? "the file name is empty" : $"'{written}' is an input and would be overwritten";
                throw new TopologyException($"{option}: {problem}; name another place");
            }
        }
    }

    /// <summary>A time as ISO 8601 in UTC, with a fraction of a second only if it has one.</summary>
    public static string TextOf(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.FFFFFF'Z'", CultureInfo.InvariantCulture);

    /// <summary>The line of a window in the file of scores.</summary>
    public static string LineOf(string device, PlayedWindow window) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{CsvCell.Of(device, ',')},{TextOf(window.Time)},{window.Score},{(window.IsInAlarm ? 1 : 0)}"
        );

    /// <summary>Makes the folders, and begins the file of scores; null without <c>--scores</c>.</summary>
    public StreamWriter? OpenScores()
    {
        Directory.CreateDirectory(Path.GetFullPath(Path.Combine(_table, "..")));
        if (_request.Scores is not { } path)
        {
            return null;
        }

        Directory.CreateDirectory(Path.GetFullPath(Path.Combine(path, "..")));
        var scores = BusyFile.Retry(() => File.CreateText(path));
        scores.WriteLine("device,time,score,alarm");
        return scores;
    }

    /// <summary>Writes the picture, the table and the page, and adds all files to the outcome.</summary>
    public void Write(ReplayOutcome outcome, SignalTraces signals)
    {
        var picture = Path.Combine(_request.Folder, "alarms.png");
        new AlarmPicture(outcome, signals).Write(picture);
        var lines = outcome.Alarms.Select(static alarm =>
            string.Join(
                ',',
                CsvCell.Of(alarm.Device, ','),
                alarm.Alarm.Kind,
                TextOf(alarm.From),
                TextOf(alarm.To),
                CsvCell.Of(alarm.Why, ',')
            )
        );
        BusyFile.Retry(() => File.WriteAllLines(_table, lines.Prepend("device,kind,from,to,why")));
        var page = Path.Combine(_request.Folder, "alarms.html");
        new AlarmPage(outcome, signals).Write(page);
        outcome.Files.AddRange(new[] { picture, _table, _request.Scores, page }.OfType<string>());
    }
}
