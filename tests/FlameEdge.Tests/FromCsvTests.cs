using FlameEdge.Diagnostics;
using FlameEdge.Hosting;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests;

/// <summary>The jobs that a program makes of CSV files, compared with job files written by hand.</summary>
public sealed class FromCsvTests : IDisposable
{
    private const string Network = "standardize: pooled }]\nrounds: { count: 20 }\n";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Without_a_model_the_job_learns_trees() =>
        AssertSame(FlameEdgeJob.FromCsv(Files("a.csv", "b.csv"), "state"), "}]\nmodel: { kind: trees, trees: 245 }");

    [Fact]
    public void With_rounds_the_job_is_that_of_the_released_versions() =>
        AssertSame(
            FlameEdgeJob.FromCsv(Files("a.csv", "b.csv"), "state", rounds: 20),
            Network + "model: { kind: softmax }\ntraining: { learningRate: 0.5, epochs: 2 }"
        );

    [Fact]
    public void The_encoding_reaches_each_dataset_and_is_no_part_of_the_fingerprint()
    {
        var job = FlameEdgeJob.FromCsv(Files("a.csv", "b.csv"), "state", 20, "windows-1252");

        Assert.Equal(["windows-1252", "windows-1252"], job.Datasets.Values.Select(dataset => dataset.Source?.Csv.Encoding));
        AssertSame(job, Network + "model: { kind: softmax }\ntraining: { learningRate: 0.5, epochs: 2 }");
    }

    [Fact]
    public void A_network_keeps_its_settings() =>
        AssertSame(
            FlameEdgeJob.FromCsv(
                Files("a.csv", "b.csv"),
                "state",
                new ModelSpec
                {
                    Kind = "mlp",
                    Hidden = [8, 4],
                    Activation = "tanh",
                }
            ),
            Network + "model: { kind: mlp, hidden: [8, 4], activation: tanh }\ntraining: { learningRate: 0.1, epochs: 2 }"
        );

    [Fact]
    public void Trees_get_no_training_and_no_rounds()
    {
        var job = FlameEdgeJob.FromCsv(
            Files("a.csv", "b.csv"),
            "state",
            new ModelSpec
            {
                Kind = "trees",
                Trees = 10,
                Depth = 3,
            }
        );

        AssertSame(job, "}]\nmodel: { kind: trees, trees: 10, depth: 3 }");
        Assert.Equal(13, job.Rounds.Count);
    }

    [Fact]
    public void Settings_that_do_not_fit_the_kind_are_refused()
    {
        var model = new ModelSpec { Kind = "trees", Hidden = [8] };

        var refusal = Assert.Throws<TopologyException>(() => FlameEdgeJob.FromCsv(Files("a.csv"), "state", model));

        Assert.Contains("hidden", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("state.csv", "b.csv")]
    [InlineData("Presse Ä.csv", "Presse Ö.csv")]
    [InlineData("一.csv", "二.csv")]
    [InlineData("{device}/a.csv", "{device}/b.csv")]
    [InlineData("${x}/${a.csv", "${x}/$${b${c}.csv")]
    [InlineData("a.{device}", "b.{device}")]
    [InlineData("north/log.csv", "south/log.csv")]
    [InlineData("measurements-of-the-press-in-hall-north-1.csv", "measurements-of-the-press-in-hall-north-2.csv")]
    public void Files_of_any_name_are_a_device_each(string first, string second)
    {
        var files = Files(first, second);

        var job = FlameEdgeJob.FromCsv(files, "a ${b} ${c");

        Assert.Equal(files, job.Datasets.Values.Select(dataset => Assert.Single(dataset.Source!.Paths)));
        Assert.All(job.Datasets.Values, dataset => Assert.Equal("a ${b} ${c", dataset.Source!.Label));
    }

    private string[] Files(params string[] names) =>
        [
            .. names.Select(name =>
            {
                Directory.CreateDirectory(Path.GetDirectoryName(_folder[name])!);
                File.WriteAllText(_folder[name], "x,state\n1,a\n");
                return Path.GetFullPath(_folder[name]);
            }),
        ];

    private void AssertSame(JobSpec made, string end)
    {
        File.WriteAllText(
            _folder["job.yaml"],
            """
            job: learn state
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets: [{ name: files, devices: [a, b], path: "{device}.csv", label: state, holdOut: 20%,
            """
                + " "
                + end
        );
        var written = new FlameEdge.Agent.Reading.JobSource(JobFile.YamlSpecReader.Read)
            .Read(_folder["job.yaml"], [], programs: null)
            .Plan!;

        Assert.Equal(JobFingerprint.Of(written), JobFingerprint.Of(Expansion.Expand(made)));
        Assert.Equal((written.Job.Title, written.Job.Rounds.Count), (made.Title, made.Rounds.Count));
        Assert.Equal(written.Job.Datasets.Values.Select(Described), made.Datasets.Values.Select(Described));

        static string Described(DatasetSpec dataset) => $"{dataset.Source!.Paths[0]} {dataset.Source.Label} {dataset.Standardize.Kind}";
    }
}
