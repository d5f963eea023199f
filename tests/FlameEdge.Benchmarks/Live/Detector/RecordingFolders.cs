using System.Globalization;
using System.Text.Json;

namespace FlameEdge.Benchmarks.Live.Detector;

/// <summary>Reads folders in the form in which the benchmarks SKAB and NAB are published.</summary>
internal static class RecordingFolders
{
    /// <summary>Each folder of records with a column <c>anomaly</c> is one machine; its records follow each other in time.</summary>
    /// <returns>The machines with faults, and the records without the column.</returns>
    public static (IReadOnlyList<Recording> Faulty, IReadOnlyList<Recording> Sound) Skab(string folder)
    {
        var machines = Directory
            .GetDirectories(folder)
            .Order(StringComparer.Ordinal)
            .Select(machine =>
                Joined(
                    Path.GetFileName(machine),
                    Directory
                        .GetFiles(machine, "*.csv")
                        .Select(SkabRecord)
                        .OrderBy(record => record.Start)
                        .Select(record => record.Recording)
                )
            );
        return ([.. machines.Where(machine => machine.Faults.Count > 0)], [.. machines.Where(machine => machine.Faults.Count == 0)]);
    }

    /// <summary>Each series is a machine of its own; its faults stand in <c>labels/combined_windows.json</c>.</summary>
    public static IReadOnlyList<Recording> Nab(string folder)
    {
        using var labels = JsonDocument.Parse(File.ReadAllText(Path.Combine(folder, "labels", "combined_windows.json")));
        return
        [
            .. Directory
                .GetFiles(Path.Combine(folder, "data"), "*.csv", SearchOption.AllDirectories)
                .Order(StringComparer.Ordinal)
                .Select(file =>
                    NabSeries(
                        file,
                        labels.RootElement.GetProperty(Path.GetRelativePath(Path.Combine(folder, "data"), file).Replace('\\', '/'))
                    )
                ),
        ];
    }

    /// <summary>
    /// One machine that changes between two ways of running: a part of the first recording, then as large a share of the second, and so on.
    /// </summary>
    public static Recording Alternating(Recording faulty, Recording sound)
    {
        var parts = faulty.Parts.Count;
        var joined = Joined(
            $"{faulty.Name} and {sound.Name}",
            Enumerable
                .Range(0, parts)
                .SelectMany(part =>
                    (IEnumerable<Recording>)
                        [PartOf(faulty, part), Cut(sound, sound.Samples.Count * part / parts, sound.Samples.Count * (part + 1) / parts)]
                )
        );
        return joined with { Parts = [.. joined.Parts.Where((_, part) => part % 2 == 0)] };
    }

    /// <summary>The same machine, sound at first: the first parts lose the samples of their faults.</summary>
    public static Recording SoundAtFirst(Recording recording, int parts) =>
        Joined(
            recording.Name,
            Enumerable
                .Range(0, recording.Parts.Count)
                .Select(part =>
                {
                    var cut = PartOf(recording, part);
                    return part >= parts
                        ? cut
                        : cut with
                        {
                            Samples =
                            [
                                .. cut.Samples.Where(
                                    (_, sample) => !cut.Faults.Any(fault => sample >= fault.First && sample <= fault.Last)
                                ),
                            ],
                            Faults = [],
                        };
                })
        );

    /// <summary>One part of a joined recording.</summary>
    public static Recording PartOf(Recording recording, int part) =>
        Cut(recording, recording.Parts[part], part + 1 < recording.Parts.Count ? recording.Parts[part + 1] : recording.Samples.Count);

    private static Recording Cut(Recording recording, int from, int to) =>
        recording with
        {
            Samples = [.. recording.Samples.Skip(from).Take(to - from)],
            Faults =
            [
                .. recording
                    .Faults.Where(fault => fault.First >= from && fault.Last < to)
                    .Select(fault => new Fault(fault.First - from, fault.Last - from)),
            ],
            Parts = [0],
        };

    private static Recording Joined(string name, IEnumerable<Recording> parts)
    {
        var samples = new List<double[]>();
        var faults = new List<Fault>();
        var starts = new List<int>();
        Recording? last = null;
        foreach (var part in parts)
        {
            last = part;
            starts.Add(samples.Count);
            faults.AddRange(part.Faults.Select(fault => new Fault(fault.First + starts[^1], fault.Last + starts[^1])));
            samples.AddRange(part.Samples);
        }

        return last! with
        {
            Name = name,
            Samples = samples,
            Faults = faults,
            Parts = starts,
        };
    }

    private static (DateTime Start, Recording Recording) SkabRecord(string file)
    {
        var lines = File.ReadAllLines(file);
        var header = lines[0].Split(';');
        var rows = lines.Skip(1).Where(line => line.Length > 0).Select(line => line.Split(';')).ToArray();
        var fields = Enumerable
            .Range(0, header.Length)
            .Where(column => header[column] is not ("datetime" or "anomaly" or "changepoint"))
            .ToArray();
        var mark = Array.IndexOf(header, "anomaly");
        var isFaulty = Array.ConvertAll(rows, row => mark >= 0 && Number(row[mark]) > 0);
        return (
            Time(rows[0][0]),
            new(
                Path.GetFileNameWithoutExtension(file),
                [.. fields.Select(field => header[field])],
                1,
                [.. rows.Select(row => Array.ConvertAll(fields, field => Number(row[field])))],
                [.. Stretches(isFaulty)],
                [0]
            )
        );
    }

    private static Recording NabSeries(string file, JsonElement windows)
    {
        var rows = File.ReadLines(file)
            .Skip(1)
            .Select(line => line.Split(','))
            .Select(row => (Time: Time(row[0]), Value: Number(row[1])))
            .ToArray();
        var faults = windows
            .EnumerateArray()
            .Select(window => (From: Time(window[0].GetString()!), To: Time(window[1].GetString()!)))
            .Select(window => new Fault(
                Array.FindIndex(rows, row => row.Time >= window.From),
                Array.FindLastIndex(rows, row => row.Time <= window.To)
            ));
        var steps = rows.Zip(rows.Skip(1), (row, next) => (next.Time - row.Time).TotalSeconds).Order().ToArray();
        return new(
            Path.GetFileNameWithoutExtension(file),
            ["value"],
            steps[steps.Length / 2],
            [.. rows.Select(row => new[] { row.Value })],
            [.. faults],
            [0]
        );
    }

    private static IEnumerable<Fault> Stretches(bool[] isFaulty)
    {
        var first = 0;
        for (var sample = 0; sample < isFaulty.Length; sample++)
        {
            if (!(sample > 0 && isFaulty[sample - 1]))
            {
                first = sample;
            }

            if (isFaulty[sample] && (sample + 1 == isFaulty.Length || !isFaulty[sample + 1]))
            {
                yield return new(first, sample);
            }
        }
    }

    private static double Number(string text) => double.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : double.NaN;

    private static DateTime Time(string text) => DateTime.Parse(text, CultureInfo.InvariantCulture);
}
