using System.Text.RegularExpressions;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Cli.Checking;

/// <summary>Finds a dataset's position in the job file, so that a fault in a data file is reported at the value that caused it.</summary>
/// <param name="text">The job's syntax tree; null for a Flame job folder.</param>
/// <param name="path">The job's path, for faults without a position.</param>
internal sealed partial class DatasetPlaces(SpecNode? text, string path)
{
    private readonly IReadOnlyList<SpecMapping> _entries =
    [
        .. ((text as SpecMapping)?["datasets"] as SpecSequence)?.Items.OfType<SpecMapping>() ?? [],
    ];

    /// <summary>The position of the model's section, or else of the job.</summary>
    public SpecPosition Model => (text as SpecMapping)?["model"]?.Position ?? text?.Position ?? new SpecPosition(path);

    /// <summary>
    /// The position of the value in the dataset's entry that <paramref name="message"/> quotes. Without such a value, it is the position of
    /// the entry's path, or else of the entry.
    /// </summary>
    public SpecPosition Of(DatasetSpec dataset, string message)
    {
        if (EntryOf(dataset) is not { } entry)
        {
            return text?.Position ?? new SpecPosition(path);
        }

        var quoted = Quoted().Matches(message).Select(match => match.Groups["text"].Value).ToHashSet(StringComparer.Ordinal);
        var named = Scalars(entry).FirstOrDefault(scalar => quoted.Contains(scalar.Text));
        return (named ?? entry["path"] ?? entry["paths"] ?? entry).Position;
    }

    private SpecMapping? EntryOf(DatasetSpec dataset)
    {
        var id = dataset.Id.Value;
        return _entries.FirstOrDefault(entry => NameOf(entry) == id || DevicesOf(entry).Any(device => SafeName.From(device.Text) == id))
            ?? _entries.FirstOrDefault(entry =>
                entry["partition"] is not null && id.StartsWith($"{NameOf(entry)}-", StringComparison.Ordinal)
            );
    }

    private static IEnumerable<SpecScalar> DevicesOf(SpecMapping entry) =>
        entry["devices"] is SpecMapping named ? named.Entries.Select(device => device.Key) : Scalars(entry["devices"]);

    private static string? NameOf(SpecMapping entry) => (entry["name"] as SpecScalar)?.Text;

    private static IEnumerable<SpecScalar> Scalars(SpecNode? node) =>
        node switch
        {
            SpecScalar scalar => [scalar],
            SpecSequence list => list.Items.SelectMany(Scalars),
            SpecMapping mapping => mapping.Entries.SelectMany(entry => Scalars(entry.Value)),
            _ => [],
        };

    [GeneratedRegex("'(?<text>[^']+)'", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Quoted();
}
