using System.Text;
using FlameEdge.JobFile;
using FlameEdge.JobFile.Reading;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.JobFile;

/// <summary>
/// Values as people and their programs write them mean what the documented form means, and reach devices in that form: each version reads
/// it.
/// </summary>
public class PlainWordsTests
{
    private const string Job = """
        {
          "job": "words", "seed": 7, "backend": "memory", "optimizer": { "kind": "fedavgm", "nesterov": true, "momentum": 0.9 }, "robust": "median",
          "topology": {
            "roles": [ { "name": "t", "isDataConsumer": true, "needs": { "power": "mains" } }, { "name": "a" } ],
            "channels": [ { "name": "c", "pair": [ "t", "a" ], "backend": "memory", "selector": { "kind": "random", "count": 2 },
              "codec": { "up": "top-k 1% + int8" } } ]
          },
          "datasets": [ { "name": "d", "path": "x.csv", "partition": { "kind": "iid", "parts": 3 } } ],
          "model": { "kind": "mlp", "hidden": [ 4 ], "activation": "tanh" },
          "training": { "batchSize": "all", "optimizer": "sgd" },
          "rounds": { "count": 5, "quorum": "80%", "deadline": "60s", "eager": false }
        }
        """;

    [Theory]
    [InlineData("\"isDataConsumer\": true", "\"isDataConsumer\": \"True\"")]
    [InlineData("\"isDataConsumer\": true", "\"isDataConsumer\": \"yes\"")]
    [InlineData("\"nesterov\": true", "\"nesterov\": \"On\"")]
    [InlineData("\"eager\": false", "\"eager\": \"No\"")]
    [InlineData("\"seed\": 7", "\"seed\": 7.0")]
    [InlineData("\"count\": 5", "\"count\": 5.0")]
    [InlineData("\"parts\": 3", "\"parts\": 3.0")]
    [InlineData("\"count\": 2", "\"count\": 2.00")]
    [InlineData("\"batchSize\": \"all\"", "\"batchSize\": \"ALL\"")]
    [InlineData("\"quorum\": \"80%\"", "\"quorum\": \"80 %\"")]
    [InlineData("\"deadline\": \"60s\"", "\"deadline\": \"60 s\"")]
    [InlineData("\"backend\": \"memory\", \"optimizer\"", "\"backend\": \"Memory\", \"optimizer\"")]
    [InlineData("\"backend\": \"memory\", \"selector\"", "\"backend\": \"MEMORY\", \"selector\"")]
    [InlineData("\"fedavgm\"", "\"FedAvgM\"")]
    [InlineData("\"robust\": \"median\"", "\"robust\": \"Median\"")]
    [InlineData("\"random\"", "\"Random\"")]
    [InlineData("\"top-k 1% + int8\"", "\"Top-K 1% + INT8\"")]
    [InlineData("\"mains\"", "\"Mains\"")]
    [InlineData("\"mlp\"", "\"MLP\"")]
    [InlineData("\"tanh\"", "\"Tanh\"")]
    [InlineData("\"sgd\"", "\"SGD\"")]
    public void A_value_means_what_people_mean(string documented, string typed)
    {
        Assert.Contains(documented, Job, StringComparison.Ordinal);

        var (job, texts) = Read(Job.Replace(documented, typed, StringComparison.Ordinal));
        var (expected, expectedTexts) = Read(Job);

        Assert.Equivalent(expected, job, strict: true);
        Assert.Equal(expectedTexts, texts);
    }

    [Fact]
    public void Names_stay_as_they_were_written()
    {
        var job = JobTexts.Sound(Job.Replace("\"x.csv\"", "\"X.CSV\", \"label\": \"3.0\"", StringComparison.Ordinal));

        Assert.All(job.Datasets.Values, dataset => Assert.Equal("3.0", dataset.Source!.Label));
    }

    private static (JobSpec Job, List<string> Texts) Read(string json)
    {
        var found = new SpecProblems();
        var root = JsonSpecReader.Read(Encoding.UTF8.GetBytes(json), "job.json", found)!;
        var job = JobReader.Read(root, "/jobs", [], null, found);
        Assert.True(job is not null, string.Join('\n', found.All));
        return (job, [.. Texts(root)]);
    }

    private static IEnumerable<string> Texts(SpecNode node) =>
        node switch
        {
            SpecScalar scalar => [scalar.Text],
            SpecSequence list => list.Items.SelectMany(Texts),
            SpecMapping mapping => mapping.Entries.SelectMany(entry => Texts(entry.Value)),
            _ => [],
        };
}
