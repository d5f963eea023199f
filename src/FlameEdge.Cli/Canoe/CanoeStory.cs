using System.Globalization;
using System.Text;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Canoe;

/// <summary>Turns the sites' events in <c>events.jsonl</c> of a job's output folder into sentences and figures.</summary>
internal sealed class CanoeStory
{
    private const string FileName = "events.jsonl";
    private const string DataEvent = """{"event":"data",""";
    private const long LargestFileBytes = 256 << 20;
    private readonly IReadOnlyList<CanoeEvent> _events;

    private CanoeStory(IReadOnlyList<CanoeEvent> events) => _events = events;

    /// <summary>The first site that requested help during its stream. Otherwise the first that borrowed ahead, or was scored.</summary>
    public string? Target =>
        Named("request")
            .OrderBy(static line => line.Ahead == true)
            .Concat(Named("score"))
            .Select(static line => line.Site)
            .FirstOrDefault();

    /// <summary>Reads the events of a job.</summary>
    /// <exception cref="DatasetException">The folder has no events file, or the file is invalid.</exception>
    public static CanoeStory Read(string folder)
    {
        var path = Path.Combine(folder, FileName);
        if (!File.Exists(path) || new FileInfo(path).Length > LargestFileBytes)
        {
            throw new DatasetException(
                $"{path} does not exist, or is too large: name the --out folder of a finished 'flame-edge run' of a Canoe job"
            );
        }

        List<CanoeEvent> events = [];
        foreach (var (number, line) in File.ReadLines(path).Index())
        {
            // The same file also holds the workers' data reports.
            if (!line.StartsWith(DataEvent, StringComparison.Ordinal))
            {
                events.Add(
                    CanoeEvent.Read(Encoding.UTF8.GetBytes(line))
                        ?? throw new DatasetException($"{path}:{number + 1} is not an event; run the job again")
                );
            }
        }

        return new CanoeStory(events);
    }

    /// <summary>Bytes of all packets that arrived at a site.</summary>
    public long PacketBytesOf(string site) => Named("received").Where(line => line.Site == site).Sum(line => (long)(line.Bytes ?? 0));

    /// <summary>The number of a site's requests for help.</summary>
    public int RequestsOf(string site) => Named("request").Count(line => line.Site == site);

    /// <summary>A site's scored batches after the warm-up, counted from 1, and its accuracy after each.</summary>
    public (IReadOnlyList<double> Batches, IReadOnlyList<double> Accuracies) Curve(string site)
    {
        CanoeEvent[] scores =
        [
            .. _events
                .Where(line => line.Event == "score" && line.Site == site && line is { Accuracy: not null, Batch: >= 0 })
                .OrderBy(line => line.Batch),
        ];
        // Events without an accuracy were filtered out above.
        return ([.. scores.Select(line => line.Batch + 1.0)], [.. scores.Select(line => line.Accuracy!.Value)]);
    }

    /// <summary>One sentence for each event, with its batch.</summary>
    public IEnumerable<(long Batch, string Text)> Sentences() =>
        _events.Select(line => (line.Batch + 1, Sentence(line))).Where(line => line.Item2 is not null)!;

    private IEnumerable<CanoeEvent> Named(string kind) => _events.Where(line => line.Event == kind);

    private static string? Sentence(CanoeEvent line)
    {
        var classes = string.Join(" and ", line.Classes ?? []);
        return line.Event switch
        {
            "drift" => $"{line.Site} makes more errors than before",
            "request" when line.Ahead == true => $"{line.Site} has too few rows of {classes} at its end, and borrows ahead",
            "request" => line.WholeModel == true
                ? $"{line.Site} makes more errors on all classes and asks for a whole model"
                : $"{line.Site} gets rows of {classes}, which it hardly knows, and asks for help",
            "ranking" => line.Helpers is { Count: > 0 } helpers
                ? $"{line.Site} ranks "
                    + string.Join(
                        ", ",
                        helpers.Select(helper => string.Create(CultureInfo.InvariantCulture, $"{helper.Site} ({helper.Score:0.00})"))
                    )
                : $"{line.Site} finds no site that can help",
            "sent" => $"{line.Site} sends {line.Peer} the parameters for them in a packet of {line.Bytes} bytes",
            "verdict" when line is { Accepted: true, Ahead: true } => $"{line.Site} keeps {classes} from {line.Peer}, but cannot test that",
            "verdict" when line.Accepted == true => $"{line.Site} tests them on its own rows and uses {classes} from {line.Peer}",
            "verdict" => $"{line.Site} refuses {classes} from {line.Peer}: {line.Reason}",
            "recalled" => $"{line.Site} uses what it had received for {classes} again",
            "retired" => $"{line.Site} has learned {classes} by itself",
            _ => null,
        };
    }
}
