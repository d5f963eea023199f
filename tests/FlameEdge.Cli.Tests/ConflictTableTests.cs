using System.Text.RegularExpressions;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests;

/// <summary>The table "What does not go together" of docs/algorithms.md, cell by cell beside what the reader accepts.</summary>
public partial class ConflictTableTests : Tool
{
    private const string OneAggregator = """
        topology:
          roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
          channels: [{ name: param, pair: [trainer, aggregator]CHANNEL }]
        """;

    private const string Replicas = """
        topology:
          roles: [{ name: trainer, isDataConsumer: true }, { name: hall, replica: 2 }, { name: plant }]
          channels: [{ name: machines, pair: [trainer, hall]CHANNEL }, { name: halls, pair: [hall, plant] }]
        """;

    private const string Coordinator = """
        topology:
          roles: [{ name: trainer, isDataConsumer: true }, { name: hall, replica: 2 }, { name: plant }, { name: planner, program: coordinator }]
          channels:
            - { name: machines, pair: [trainer, hall]CHANNEL }
            - { name: halls, pair: [hall, plant] }
            - { name: plans-machines, pair: [trainer, planner] }
            - { name: plans-halls, pair: [hall, planner] }
            - { name: plans-plant, pair: [plant, planner] }
        """;

    private const string Ring = """
        topology:
          roles: [{ name: trainer, isDataConsumer: true }]
          channels: [{ name: ring, pair: [trainer, trainer]CHANNEL }]
        """;

    private const string RingsBelow = """
        topology:
          roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
          channels: [{ name: ring, pair: [trainer, trainer]CHANNEL }, { name: param, pair: [trainer, aggregator] }]
        """;

    // By the words of the table: the forms that a setting has, and what each adds to a job.
    private static readonly Dictionary<string, (string Form, Setting Setting)[]> s_settings = new(StringComparer.Ordinal)
    {
        ["asynchronous"] =
        [
            (
                "",
                new(
                    Topology: OneAggregator.Replace(
                        "{ name: aggregator }",
                        "{ name: aggregator, program: asynchronous-aggregator }",
                        StringComparison.Ordinal
                    )
                )
            ),
        ],
        ["rings"] = [("ring", new(Topology: Ring)), ("below", new(Topology: RingsBelow))],
        ["replicas, coordinator"] = [("replicas", new(Topology: Replicas)), ("coordinator", new(Topology: Coordinator))],
        ["`fedavg`"] = [("", new("optimizer: fedavg"))],
        ["`fedavgm`"] = [("", new("optimizer: fedavgm"))],
        ["`fedadagrad`"] = [("", new("optimizer: fedadagrad"))],
        ["`fedadam`"] = [("", new("optimizer: fedadam"))],
        ["`fedyogi`"] = [("", new("optimizer: fedyogi"))],
        ["`fedprox`"] = [("", new("optimizer: { kind: fedprox, mu: 0.01 }"))],
        ["`feddyn`"] = [("", new("optimizer: feddyn"))],
        ["`scaffold`"] = [("", new("optimizer: scaffold"))],
        ["`fednova`"] = [("", new("optimizer: fednova"))],
        ["`fedgft`"] = [("", new("optimizer: { kind: fedgft, fair: sp, feature: p0 }"))],
        ["`robust`"] = [("", new("robust: median"))],
        ["`privacy`"] =
        [
            ("kind: server", new("privacy: { kind: server, clip: 1.0, noise: 1.0 }")),
            ("kind: client", new("privacy: { kind: client, clip: 1.0, noise: 1.0 }")),
        ],
        ["`secureAggregation`"] = [("", new("secureAggregation: {}"))],
        ["`sampler`"] = [("", new("sampler: fedbalancer"))],
        ["`selector`"] =
        [
            ("random", new(Channel: ", selector: { kind: random, count: 2 }")),
            ("power-of-choice", new(Channel: ", selector: { kind: power-of-choice, count: 2, of: 3 }")),
            ("oort", new(Channel: ", selector: { kind: oort, count: 2 }")),
            ("deadline", new(Channel: ", selector: { kind: deadline, count: 2 }")),
            ("budget", new(Channel: ", selector: { kind: budget, bytes: 1MB }")),
        ],
        ["`rounds.eager`"] = [("", new("rounds: { quorum: 2, eager: true }"))],
        ["`personal`"] =
        [
            ("ditto", new("personal: { kind: ditto, lambda: 0.1 }")),
            ("fedper", new("personal: { kind: fedper, tensors: [head] }")),
            ("fine-tune", new("personal: { kind: fine-tune, steps: 5 }")),
        ],
        ["[codec](codecs.md) `top-k` or `sign` up"] =
        [
            ("top-k", new(Channel: ", codec: { up: top-k 1% }")),
            ("sign", new(Channel: ", codec: { up: sign }")),
        ],
        ["codec `delta` down"] = [("", new(Channel: ", codec: { down: delta + int8 }"))],
    };

    [Fact]
    [Trait("group", "all")]
    public void Each_cell_says_what_the_reader_accepts()
    {
        var rows = File.ReadAllText(Path.Combine(SharedData.RepositoryRoot, "docs", "algorithms.md"))
            .ReplaceLineEndings("\n")
            .Split("## What does not go together\n")[1]
            .Split('\n')
            .Where(line => line.StartsWith('|'))
            .Select(line => line.Trim('|').Split(" |").Select(cell => cell.Trim(' ', '|')).ToArray())
            .ToList();
        var columns = rows[0];

        // A replay is an option of a run, not of a job.
        var cells = rows.Skip(2)
            .Where(row => row[0] != "`run --replay`")
            .SelectMany(row =>
                NamesIn(row[0])
                    .SelectMany(name => columns.Skip(1).Select((column, index) => (Row: name, Column: column, Cell: row[index + 1])))
            )
            .Where(cell => cell.Cell.Length > 0)
            .ToList();

        Assert.True(cells.Count > 100);
        Assert.Empty(cells.SelectMany(cell => Wrong(cell.Row, cell.Column, cell.Cell)));
    }

    private static string[] NamesIn(string cell) => s_settings.ContainsKey(cell) ? [cell] : cell.Split(", ");

    private IEnumerable<string> Wrong(string row, string column, string cell)
    {
        foreach (var (form, one) in s_settings[row])
        {
            foreach (var (otherForm, other) in s_settings[column])
            {
                var found = string.Join(' ', JobFile.Read(Write("job.yaml", one.With(other)), [], Programs.BuiltIn).Found.All);
                if (IsAccepted(cell, form, otherForm) != (found.Length == 0))
                {
                    yield return $"{row} {form} with {column} {otherForm}: the table has '{cell}', the reader: {(found.Length == 0 ? "accepted" : found)}";
                }
            }
        }
    }

    // "yes", "no", the only forms that are accepted, or "not" and those that are refused.
    private static bool IsAccepted(string cell, params string[] forms)
    {
        var named = Code().Matches(cell).Select(match => match.Groups["word"].Value).Intersect(forms).Any();
        return cell switch
        {
            "yes" or "no effect" => true,
            "no" => false,
            _ => cell.StartsWith("not ", StringComparison.Ordinal) ? !named : named,
        };
    }

    [GeneratedRegex("`(?<word>[^`]+)`", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Code();

    private sealed record Setting(string Line = "", string Channel = "", string Topology = OneAggregator)
    {
        public string With(Setting other) =>
            string.Join(
                '\n',
                "job: conflicts",
                (Topology == OneAggregator ? other.Topology : Topology).Replace(
                    "CHANNEL",
                    Channel + other.Channel,
                    StringComparison.Ordinal
                ),
                "datasets: [{ name: digits, path: digits.csv, label: label, features: [p0..p3], partition: { kind: modulo, parts: 4 } }]",
                "model: { kind: softmax }",
                Line,
                other.Line
            );
    }
}
