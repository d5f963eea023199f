using FlameEdge.Federated.Trees;
using FlameEdge.Federated.Trees.Growing;
using FlameEdge.Hosting;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.JobFile;

/// <summary>The defaults of a job with boosted trees, and what it cannot have.</summary>
public sealed class TreeJobTests
{
    private const string Changes = "delta + top-k 1%";
    private const string Files = """{ "name": "mills", "devices": ["a", "b"], "path": "{device}.csv", "label": "state" }""";

    [Fact]
    public void The_kind_alone_gives_rounds_rate_scale_and_codec()
    {
        var job = JobTexts.Sound(Star());

        Assert.Equal((200, 0.2), (job.Rounds.Count, job.Training.LearningRate));
        Assert.All(job.Datasets.Values, dataset => Assert.Equal(("pooled", 2), (dataset.Standardize.Kind, dataset.Standardize.Pool.Count)));
        Assert.Equal(("float32", Changes), ($"{job.Graph.Channels[0].UpCodec}", $"{job.Graph.Channels[0].DownCodec}"));
    }

    [Fact]
    public void Rounds_follow_trees_and_depth_and_fewer_get_a_note()
    {
        var (_, found) = JobTexts.Read(Star(job: """ "rounds": { "count": 20 }, """));

        Assert.Equal(43, JobTexts.Sound(Star(model: """, "trees": 40, "depth": 3""")).Rounds.Count);
        Assert.True(found.IsEmpty);
        Assert.Contains(found.Notes, note => note.Contains("count 20 leaves 180 of 195 trees empty", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData(""", "standardize": "local" """, 0)]
    public void The_default_scale_beside_secure_aggregation_gets_a_note(string scale, int notes)
    {
        var (_, found) = JobTexts.Read(Star(job: """ "secureAggregation": {}, """, datasets: Files.Insert(Files.Length - 1, scale)));

        Assert.Equal(notes, found.Notes.Count(note => note.Contains("On a fleet, write standardize", StringComparison.Ordinal)));
    }

    [Fact]
    public void Without_a_description_the_features_have_the_names_of_the_job()
    {
        var job = JobTexts.Sound(Star(datasets: Files.Insert(Files.Length - 1, """, "features": ["speed", "load"]""")));
        using var trainer = new TreeTrainer(new TreeShape(1, 2, Features: 2, Outputs: 2), job.Training);

        Assert.Equal(["speed", "load"], TreeUpdates.For(job, trainer)?.ImportanceOf(null).Select(share => share.Feature));
    }

    [Fact]
    public void All_entries_and_the_evaluation_data_get_the_scale_of_the_rows_that_are_learned()
    {
        const string Entries = """
            { "name": "a", "path": "a.csv", "label": "y" }, { "name": "b", "path": "b.csv", "label": "y" },
            { "name": "test", "path": "test.csv", "label": "y" }
            """;

        var job = JobTexts.Sound(Star(job: """ "evaluation": "test", """, datasets: Entries));

        Assert.All(job.Datasets.Values, dataset =>
            Assert.Equal(["a.csv", "b.csv"], dataset.Standardize.Pool.Select(source => Path.GetFileName(source.Paths[0])))
        );
    }

    [Theory]
    [InlineData("", "", "", Changes, Changes)]
    [InlineData(""", "codec": { "up": "int8" }""", "", "", Changes, Changes)]
    [InlineData(""", "codec": "float32" """, "", "", "float32", Changes)]
    [InlineData("", """, "codec": { "down": "float32" }""", "", "float32", "float32")]
    [InlineData(""", "selector": { "kind": "random", "count": 1 }""", "", "", "float32", Changes)]
    [InlineData("", """, "selector": { "kind": "random", "count": 1 }""", "", "float32", "float32")]
    [InlineData("", "", """, "replica": 2""", "float32", Changes)]
    public void Changes_go_down_as_far_as_workers_hold_the_last_model(string lower, string upper, string middle, string below, string above)
    {
        var job = JobTexts.Sound(
            $$"""
            { "job": "tiers", "datasets": [{{Files}}], "model": { "kind": "trees" }, "topology": {
              "roles": [{ "name": "t", "isDataConsumer": true }, { "name": "m"{{middle}} }, { "name": "a" }],
              "channels": [{ "name": "p", "pair": ["t", "m"]{{lower}} }, { "name": "g", "pair": ["m", "a"]{{upper}} }] } }
            """
        );

        Assert.Equal([below, above], job.Graph.Channels.Select(channel => $"{channel.DownCodec}"));
    }

    [Theory]
    [InlineData(""" "rounds": { "count": 201 }, """, "", "", "complete after 200 rounds")]
    [InlineData(""" "training": { "epochs": 2 }, """, "", "", "remove epochs")]
    [InlineData(""" "training": { "learningRate": 2 }, """, "", "", "at most 1")]
    [InlineData(""" "optimizer": "fedavg", """, "", "", "remove optimizer")]
    [InlineData(""" "personal": { "kind": "fine-tune", "steps": 5 }, """, "", "", "remove personal")]
    [InlineData(""" "personal": { "kind": "fedper", "tensors": "head" }, """, "", "", "all tensors to be shared")]
    [InlineData(""" "robust": "median", """, "", "", "changes of the model")]
    [InlineData(""" "privacy": { "kind": "client", "clip": 1, "noise": 1 }, """, "", "", "only their weighted change")]
    [InlineData(""" "sampler": "fedbalancer", """, "", "", "the same rows")]
    [InlineData("", """, "freeze": ["leaves"]""", "", "remove freeze")]
    [InlineData("", """, "trainLast": 1""", "", "remove trainLast")]
    [InlineData("", "", """, "codec": { "up": "float16" }""", "bfloat16")]
    [InlineData("", "", """, "codec": { "up": "sign" }""", "all values of an update")]
    [InlineData("", "", """, "codec": { "up": "top-k 10%" }""", "all values of an update")]
    [InlineData("", "", """, "codec": "bfloat16" """, "receive the trees unchanged")]
    [InlineData("", "", """, "codec": { "down": "delta + top-k 0.5%" }""", "receive the trees unchanged")]
    public void What_trees_cannot_have_is_refused_once_and_mlp_is_named(string job, string model, string channel, string reason)
    {
        var problem = $"{Assert.Single(JobTexts.Read(Star(job, model, channel)).Found.All)}";

        Assert.Contains(reason, problem, StringComparison.Ordinal);
        Assert.Contains("kind: mlp", problem, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("\"state\"", "\"state\", \"standardize\": \"none\"", "remove standardize: none, or use model: { kind: mlp }")]
    [InlineData("true", "true, \"settings\": { \"learningRate\": 0.1 }", "remove learningRate here, or use model: { kind: mlp }")]
    [InlineData("\"trees\"", "\"mlp\", \"depth\": 3", "depth belongs to kind: trees")]
    [InlineData("\"trees\"", "\"trees\", \"depth\": 9", "from 2 to 8")]
    [InlineData("\"trees\"", "\"trees\", \"trees\": 2001", "from 1 to 2000")]
    public void A_key_that_does_not_fit_is_refused(string text, string replacement, string reason)
    {
        var found = JobTexts.Read(Star().Replace(text, replacement, StringComparison.Ordinal)).Found;

        Assert.Contains(reason, $"{Assert.Single(found.All)}", StringComparison.Ordinal);
    }

    [Fact]
    public void A_run_is_not_resumed_with_trees_of_another_size()
    {
        string[] models = ["", """, "trees": 195""", """, "trees": 196""", """, "depth": 4"""];

        var prints = models.Select(model => JobFingerprint.Of(Expansion.Expand(JobTexts.Sound(Star(model: model))))).ToList();

        Assert.Equal(prints[0], prints[1]);
        Assert.Equal(3, prints.Distinct(StringComparer.Ordinal).Count());
    }

    private static string Star(string job = "", string model = "", string channel = "", string datasets = Files) =>
        $$"""
            { "job": "star", {{job}} "datasets": [{{datasets}}], "model": { "kind": "trees"{{model}} }, "topology": {
              "roles": [{ "name": "t", "isDataConsumer": true }, { "name": "a" }],
              "channels": [{ "name": "p", "pair": ["t", "a"]{{channel}} }] } }
            """;
}
