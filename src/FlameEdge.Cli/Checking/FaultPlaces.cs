using System.Text.RegularExpressions;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Checking;

/// <summary>Finds a fault's position in the job file, so that it is reported at the value that caused it.</summary>
/// <param name="text">The job's syntax tree; null for a Flame job folder.</param>
/// <param name="path">The job's path, for faults without a position.</param>
internal sealed partial class FaultPlaces(SpecNode? text, string path)
{
    private readonly IReadOnlyList<SpecMapping> _entries =
    [
        .. ((text as SpecMapping)?["datasets"] as SpecSequence)?.Items.OfType<SpecMapping>() ?? [],
    ];

    private SpecPosition Job => text?.Position ?? new SpecPosition(path);

    /// <summary>The position of its dataset, of the section that its message begins with, of its role, or else of the model.</summary>
    public SpecPosition Of(JobFault fault)
    {
        var message = fault.Error.Message;
        if (fault.Dataset is { } dataset)
        {
            return Of(dataset, message);
        }

        var job = text as SpecMapping;
        var section =
            fault.Error is TopologyException ? job?[FirstWord().Match(message).Groups["key"].Value] ?? EntryOf(fault.Role, message) : null;
        return (section ?? job?["model"])?.Position ?? Job;
    }

    // The position of the value that the message quotes, or else of the entry's path.
    private SpecPosition Of(DatasetSpec dataset, string message)
    {
        if (EntryOf(dataset) is not { } entry)
        {
            return Job;
        }

        var quoted = Quoted().Matches(message).Select(match => match.Groups["text"].Value).ToHashSet(StringComparer.Ordinal);
        var named = Scalars(entry).FirstOrDefault(scalar => quoted.Contains(scalar.Text));
        return (named ?? entry["path"] ?? entry["paths"] ?? entry).Position;
    }

    // A worker's name begins with that of its role.
    private SpecMapping? EntryOf(RoleName? role, string message) =>
        role is { Value: var name }
        && (message.Contains($"role '{name}'", StringComparison.Ordinal) || message.Contains($"{name}_", StringComparison.Ordinal))
            ? (((text as SpecMapping)?["topology"] as SpecMapping)?["roles"] as SpecSequence)
                ?.Items.OfType<SpecMapping>()
                .FirstOrDefault(entry => SafeName.From(NameOf(entry) ?? "") == name)
            : null;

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

    [GeneratedRegex(@"^(the )?(?<key>\w+)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex FirstWord();
}
