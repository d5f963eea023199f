using FlameEdge.Models.Loops;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Loops;

/// <summary>A job whose own loop pulls two weights towards a target of each site. A site's file holds its number of rows.</summary>
internal sealed class LineFit : IDisposable
{
    public const int Rounds = 3;
    public const double Rate = 0.25;
    public const string Flat = "{ roles: [{ name: t, isDataConsumer: true }, { name: top }], channels: [{ name: up, pair: [t, top] }] }";
    public const string Groups = "{ name: t, isDataConsumer: true, datasets: { north: [a, b], south: [c] } }";
    public const string Tree =
        $"{{ roles: [{Groups}, {{ name: hall }}, {{ name: top }}], channels: ["
        + "{ name: up, pair: [t, hall], groupBy: [north, south] }, { name: halls, pair: [hall, top] }] }";
    public const string Hybrid =
        $"{{ roles: [{Groups}, {{ name: top }}], channels: ["
        + "{ name: ring, pair: [t, t], groupBy: [north, south] }, { name: up, pair: [t, top] }] }";
    public const string Ring = "{ roles: [{ name: t, isDataConsumer: true }], channels: [{ name: ring, pair: [t, t] }] }";

    public static readonly Dictionary<string, int> Rows = new()
    {
        ["a"] = 10,
        ["b"] = 20,
        ["c"] = 70,
    };

    private readonly TemporaryFolder _folder = new();

    public LineFit(params string[] settings)
    {
        foreach (var (site, rows) in Rows)
        {
            File.WriteAllText(_folder[$"{site}.rows"], $"{rows}");
        }

        File.WriteAllText(
            _folder["job.yaml"],
            $$"""
            job: own
            topology: {{Flat}}
            datasets: [{ name: sites, devices: [a, b, c], format: own, path: "{device}.rows" }]
            model: { kind: own, trainer: mine, settings: { steps: 2 } }
            training: { learningRate: {{Rate}} }
            rounds: { count: {{Rounds}} }
            """
        );
        Options = new()
        {
            Folder = _folder["out"],
            Simulate = true,
            Loggers = Log,
        };
        foreach (var setting in settings.Select(static setting => setting.Split('=', 2)))
        {
            Options.Overrides[setting[0]] = setting[1];
        }
    }

    public FlameEdgeJobOptions Options { get; }

    public TestLog Log { get; } = new();

    /// <summary>A weight of the result.</summary>
    public float Learned
    {
        get
        {
            var weights = new Dictionary<string, float[]> { ["w"] = new float[2] };
            new ArrayWeights(weights).Load(_folder["out", "model.safetensors"]);
            return weights["w"][1];
        }
    }

    public static double TargetOf(int rows) => rows / 10.0;

    /// <summary>A site's weight after gradient steps on the squared distance from its target.</summary>
    public static double After(double weight, int rows, int steps, double rate = Rate) =>
        TargetOf(rows) + ((weight - TargetOf(rows)) * Math.Pow(1 - rate, steps));

    /// <summary>The mean of a number of each site, by its rows.</summary>
    public static double MeanOf(Func<int, double> number) => Rows.Values.Sum(rows => rows * number(rows)) / Rows.Values.Sum();

    public static double FedAvg(double decay = 1) =>
        Enumerable
            .Range(0, Rounds)
            .Aggregate(0.0, (weight, round) => MeanOf(rows => After(weight, rows, 2, Rate * Math.Pow(decay, round))));

    /// <summary>The plain loop. It trains for the steps of the job's settings.</summary>
    public static OwnTrainer Loop(TrainerSite site, float[] weights) =>
        new(new Dictionary<string, float[]> { ["w"] = weights }, RowsOf(site))
        {
            Train = round => Step(site, weights, site.Settings["steps"].GetInt32(), round.LearningRate),
            Evaluate = () => new() { ["rows"] = RowsOf(site), ["distance"] = Math.Abs(weights[1] - TargetOf(RowsOf(site))) },
        };

    public static Dictionary<string, double> Step(TrainerSite site, float[] weights, int steps, double rate)
    {
        Array.Fill(weights, (float)After(weights[0], RowsOf(site), steps, rate));
        return new() { ["loss"] = 1, ["steps"] = steps };
    }

    public static int RowsOf(TrainerSite site) => int.Parse(File.ReadAllText(site.Data ?? ""));

    public string PathOf(string name) => Path.Combine(_folder.Path, name);

    public Task<FlameEdgeResult> RunAsync(Func<TrainerSite, float[], OwnTrainer> loop)
    {
        Options.AddTrainer("mine", site => loop(site, new float[2]));
        return AgainAsync();
    }

    public Task<FlameEdgeResult> AgainAsync() =>
        FlameEdgeJob.RunAsync(_folder["job.yaml"], Options, null, TestContext.Current.CancellationToken);

    public void Dispose() => _folder.Dispose();
}
