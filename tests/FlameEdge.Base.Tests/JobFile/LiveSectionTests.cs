using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.JobFile;

public class LiveSectionTests
{
    [Theory]
    [InlineData("\"warmUp\": 5", "canoe: warmUp cannot be used with live: true; remove one of them")]
    [InlineData("\"batches\": 5", "canoe: batches cannot be used with live: true; remove one of them")]
    [InlineData("\"batchesPerSecond\": 5", "canoe: batchesPerSecond cannot be used with live: true; remove one of them")]
    [InlineData("\"scoreEvery\": 5", "canoe: scoreEvery cannot be used with live: true; remove one of them")]
    [InlineData(
        "\"value\": { \"name\": \"load\", \"center\": 1, \"deviation\": 2 }",
        "canoe: value cannot be used with live: true; remove one of them"
    )]
    public void A_key_for_stored_rows_is_refused_by_name(string setting, string line) =>
        Assert.Contains(line, Refusals(JobOf(canoe: setting + ",")), StringComparer.Ordinal);

    [Theory]
    [InlineData("stream")]
    [InlineData("lockstep")]
    [InlineData("offers")]
    public void A_stored_stream_is_no_live_data(string key)
    {
        var stored = JobOf(canoe: """ "stream": "W1-s0.json.gz", "lockstep": {}, "offers": "50", """);

        Assert.Contains($"canoe: {key} cannot be used with live: true; remove one of them", Refusals(stored), StringComparer.Ordinal);
    }

    [Theory]
    [InlineData(
        "{ \"name\": \"rows-0\", \"standardize\": \"local\" }",
        "dataset 'rows-0': with standardize: local a site would not understand its neighbours' models; remove it, because live sites share one scale"
    )]
    [InlineData(
        "{ \"name\": \"rows-0\", \"path\": \"rows.csv\" }",
        "dataset 'rows-0': live data come from telemetry that agents collect, not from files; name only the dataset, and its agent or onBoard"
    )]
    public void A_dataset_that_is_not_live_is_refused(string dataset, string line) =>
        Assert.Contains(line, Refusals(JobOf(dataset)), StringComparer.Ordinal);

    [Theory]
    [InlineData("\"model\": { \"kind\": \"mlp\", \"hidden\": [8], \"activation\": \"tanh\" },")]
    [InlineData("")]
    public void Only_small_networks_learn_live(string model) =>
        Assert.Contains(Refusals(JobOf(model: model)), static line =>
            line.StartsWith("a live site needs a model of kind mlp or softmax with relu, without a runtime", StringComparison.Ordinal)
        );

    [Fact]
    public void Live_sites_share_the_scale_of_all_where_the_job_says_nothing()
    {
        var job = JobTexts.Sound(JobOf());

        Assert.True(job.Canoe.IsLive);
        Assert.All(job.Datasets.Values, static dataset => Assert.Equal((true, "pooled"), (dataset.IsLive, dataset.Standardize.Kind)));
    }

    private static string JobOf(
        string dataset = "\"rows-0\"",
        string canoe = "",
        string model = "\"model\": { \"kind\": \"mlp\", \"hidden\": [8] },"
    ) =>
        $$"""
            {
              "job": "live",
              "topology": { "roles": [ { "name": "site", "isDataConsumer": true } ], {{CanoeJobs.Serverless}} },
              "datasets": [ {{dataset}} ], {{model}}
              "canoe": { {{canoe}} "live": true, "classes": ["good", "bad"] }
            }
            """;

    // Without the place in the file.
    private static string[] Refusals(string json)
    {
        var (job, found) = JobTexts.Read(json, Programs.BuiltIn);
        Assert.Null(job);
        return
        [
            .. found
                .All.Select(static problem => problem.ToString()!)
                .Select(static line => line[(line.IndexOf(": ", StringComparison.Ordinal) + 2)..]),
        ];
    }
}
