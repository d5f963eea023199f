using System.Globalization;
using FlameEdge.Models;
using FlameEdge.Models.Loading;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Numbers;

/// <summary>
/// Meters whose power and heat follow from two features, with noise; jobs that learn them, and what can be worked out from the files alone.
/// </summary>
/// <param name="folder">Where the files are.</param>
/// <param name="devices">How many meters there are.</param>
internal sealed class PowerMeters(string folder, int devices = 4)
{
    /// <summary>Rows of a device that score the model: the last ones of its file.</summary>
    public const int Held = 10;

    /// <summary>One aggregator; CHANNEL stands for settings of its channel.</summary>
    public const string Flat =
        """{ "roles": [{ "name": "trainer", "isDataConsumer": true }, { "name": "aggregator" }],"""
        + """ "channels": [{ "name": "param", "pair": ["trainer", "aggregator"]CHANNEL }] }""";

    private const int Learned = 40;
    private readonly double[][][] _devices = [.. Enumerable.Range(0, devices).Select(RowsOf)];

    /// <summary>Rows that score the model, of all devices.</summary>
    public int Scored => devices * Held;

    /// <summary>Writes a file for each device.</summary>
    public PowerMeters Write()
    {
        foreach (var (device, rows) in _devices.Index())
        {
            File.WriteAllLines(
                Path.Combine(folder, $"meter-{device}.csv"),
                [
                    "load,outside,power,heat",
                    .. rows.Select(row => string.Join(',', row.Select(value => value.ToString(CultureInfo.InvariantCulture)))),
                ]
            );
        }

        return this;
    }

    /// <summary>A job file that learns the power from load and outside temperature.</summary>
    /// <param name="settings">More keys of the job, such as <c>"robust": "median"</c>.</param>
    /// <param name="topology">Who learns with whom.</param>
    /// <param name="label">The label's entry.</param>
    /// <param name="hasTest">True to score on a dataset of its own, of the same rows as those that devices hold out otherwise.</param>
    public string Text(
        string settings = "",
        string topology = Flat,
        string label = """{ "column": "power", "unit": "kW" }""",
        bool hasTest = false
    ) =>
        $$"""
            {
              "job": "power", "predict": "number", "backend": "memory", "seed": 3, {{(settings.Length == 0 ? "" : settings + ",")}}
              "topology": {{topology.Replace("CHANNEL", "", StringComparison.Ordinal)}},
              {{(hasTest ? "\"evaluation\": \"test\"," : "")}}
              "datasets": [
                { "name": "meters", {{Source(label)}}, "standardize": "pooled", {{(
                hasTest ? $"\"rows\": {{ \"count\": {Learned} }}" : "\"holdOut\": \"20%\""
            )}}, "labels": { "hall": [{{string.Join(", ", _devices.Select((_, device) => device < 2 ? "\"a\"" : "\"b\""))}}] } }
                {{(
                hasTest
                    ? $", {{ \"name\": \"test\", {Source(label)}, \"standardize\": {{ \"like\": \"meters\" }}, "
                        + $"\"merge\": true, \"rows\": {{ \"first\": {Learned} }} }}"
                    : ""
            )}}
              ],
              {{(
                settings.Contains("\"training\"", StringComparison.Ordinal)
                    ? ""
                    : "\"training\": { \"loss\": \"mean-squared\", \"learningRate\": 0.3, \"epochs\": 10 },"
            )}}
              {{(settings.Contains("\"rounds\"", StringComparison.Ordinal) ? "" : "\"rounds\": { \"count\": 6, \"deadline\": \"20s\" },")}}
              "model": { "kind": "linear" }
            }
            """;

    /// <summary>A job of such a file on the in-memory backend.</summary>
    public static InMemoryJob Job(string text, SoftmaxEngine? engine = null) =>
        new(Expansion.Expand(JobTexts.Sound(text))) { Datasets = new FileDatasets(new()), Engine = engine ?? new SoftmaxEngine() };

    /// <summary>Mean absolute error, on the held rows, of a linear model that least squares find on all devices' learned rows.</summary>
    public double LeastSquares()
    {
        var learned = _devices.SelectMany(rows => rows[..Learned]).ToList();
        double[][] equations =
        [
            .. Enumerable
                .Range(0, 3)
                .Select(i =>
                    Enumerable.Range(0, 4).Select(j => learned.Sum(row => Term(row, i) * (j == 3 ? row[2] : Term(row, j)))).ToArray()
                ),
        ];
        for (var pivot = 0; pivot < 3; pivot++)
        {
            for (var other = 0; other < 3; other++)
            {
                var factor = other == pivot ? 0 : equations[other][pivot] / equations[pivot][pivot];
                equations[other] = [.. equations[other].Zip(equations[pivot], (a, b) => a - (factor * b))];
            }
        }

        return ErrorOf(row => Enumerable.Range(0, 3).Sum(i => Term(row, i) * equations[i][3] / equations[i][i]));

        static double Term(double[] row, int index) => index == 0 ? 1 : row[index - 1];
    }

    /// <summary>Mean absolute error, on the held rows, of the weights that a job ended with.</summary>
    /// <param name="weights">One of each feature, then the bias.</param>
    /// <param name="scale">Mean and deviation of the power where the job gives them; else those of the learned rows.</param>
    public double ErrorOf(ReadOnlySpan<float> weights, (double Mean, double Deviation)? scale = null)
    {
        var load = ScaleOf(0);
        var outside = ScaleOf(1);
        var power = scale ?? ScaleOf(2);
        var first = weights[0];
        var second = weights[1];
        var bias = weights[2];
        return ErrorOf(row =>
            power.Mean
            + (
                power.Deviation
                * ((first * (row[0] - load.Mean) / load.Deviation) + (second * (row[1] - outside.Mean) / outside.Deviation) + bias)
            )
        );
    }

    private string Source(string label) =>
        $"\"devices\": [{string.Join(", ", _devices.Select((_, device) => $"\"meter-{device}\""))}], \"path\": \""
        + $"{folder.Replace('\\', '/')}/{{device}}.csv\", \"label\": {label}, \"features\": [\"load\", \"outside\"]";

    private double ErrorOf(Func<double[], double> model) =>
        _devices.SelectMany(rows => rows[Learned..]).Average(row => Math.Abs(model(row) - row[2]));

    private (double Mean, double Deviation) ScaleOf(int column)
    {
        var values = _devices.SelectMany(rows => rows[..Learned]).Select(row => row[column]).ToList();
        return (values.Average(), Math.Sqrt(values.Average(value => Math.Pow(value - values.Average(), 2))));
    }

    private static double[][] RowsOf(int device)
    {
        var random = new PortableRandom((ulong)device + 1);
        return
        [
            .. Enumerable
                .Range(0, Learned + Held)
                .Select(_ =>
                {
                    var load = 5 + (2 * random.Normal());
                    var outside = 10 + (6 * random.Normal());
                    return new[]
                    {
                        load,
                        outside,
                        300 + (40 * load) - (8 * outside) + (5 * device) + (8 * random.Normal()),
                        20 + (0.6 * outside) + (0.5 * random.Normal()),
                    };
                }),
        ];
    }
}
