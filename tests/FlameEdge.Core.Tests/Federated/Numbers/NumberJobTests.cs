using FlameEdge.Testing;

namespace FlameEdge.Tests.Federated.Numbers;

/// <summary>Jobs that learn a measured value, once with everything that jobs with classes work with.</summary>
/// <remarks>Each meter trains at its own pace on the test's clock, because the order of the updates shapes some of the models.</remarks>
[Trait("group", "all")]
[Collection(VirtualClock.Alone)]
public sealed class NumberJobTests : IDisposable
{
    private const string Given = """{ "column": "power", "unit": "kW", "mean": 440, "deviation": 100 }""";
    private const string Coordinated = """
        {
          "roles": [{ "name": "trainer", "isDataConsumer": true }, { "name": "hall", "replica": 2 },
            { "name": "plant" }, { "name": "planner", "program": "coordinator" }],
          "channels": [
            { "name": "machines", "pair": ["trainer", "hall"] }, { "name": "halls", "pair": ["hall", "plant"] },
            { "name": "plans-machines", "pair": ["trainer", "planner"] },
            { "name": "plans-halls", "pair": ["hall", "planner"] }, { "name": "plans-plant", "pair": ["plant", "planner"] }
          ]
        }
        """;

    private readonly TemporaryFolder _folder = new();
    private readonly PowerMeters _meters;

    public NumberJobTests() => _meters = new PowerMeters(_folder.Path).Write();

    /// <summary>
    /// How far above the best linear model's error a job may end, and its settings. Rules that leave updates out, and noise, end a little
    /// higher.
    /// </summary>
    public static TheoryData<double, string> Settings =>
        new()
        {
            { 1.1, "" },
            { 1.1, "\"training\": { \"learningRate\": 3, \"epochs\": 20 }" },
            { 1.1, "\"optimizer\": { \"kind\": \"fedavgm\", \"momentum\": 0.2 }" },
            { 1.3, "\"optimizer\": { \"kind\": \"fedadagrad\", \"rate\": 0.5 }" },
            { 1.3, "\"optimizer\": { \"kind\": \"fedadam\", \"rate\": 0.3, \"beta1\": 0.5 }, \"rounds\": { \"count\": 30 }" },
            { 1.3, "\"optimizer\": { \"kind\": \"fedyogi\", \"rate\": 0.3, \"beta1\": 0.5 }, \"rounds\": { \"count\": 30 }" },
            { 1.1, "\"optimizer\": { \"kind\": \"fedprox\", \"mu\": 0.1 }" },
            { 1.1, "\"optimizer\": \"feddyn\"" },
            { 1.1, "\"optimizer\": \"scaffold\"" },
            { 1.1, "\"optimizer\": \"fednova\"" },
            { 1.1, "\"robust\": { \"kind\": \"norm-clipping\", \"norm\": 2 }" },
            { 1.1, "\"robust\": \"median\"" },
            { 1.1, "\"robust\": { \"kind\": \"trimmed-mean\", \"trim\": 1 }" },
            { 1.1, "\"robust\": \"geometric-median\"" },
            { 1.1, "\"sampler\": \"fedbalancer\"" },
            { 1.1, "\"personal\": { \"kind\": \"ditto\", \"lambda\": 0.1 }" },
            { 1.1, "\"personal\": { \"kind\": \"fine-tune\", \"steps\": 5 }" },
            { 1.1, "\"rounds\": { \"count\": 6, \"quorum\": 3, \"eager\": true }" },
        };

    public static TheoryData<double, string> Channels =>
        new()
        {
            { 1.1, "\"codec\": \"float16\"" },
            { 1.1, "\"codec\": \"bfloat16\"" },
            { 1.1, "\"codec\": \"int8\"" },
            { 1.3, "\"codec\": { \"up\": \"sign\" }" },
            { 1.1, "\"codec\": { \"up\": \"top-k 50% + int8\", \"down\": \"delta + int8\" }" },
            { 1.3, "\"selector\": { \"kind\": \"random\", \"count\": 2 }" },
            { 1.3, "\"selector\": { \"kind\": \"power-of-choice\", \"count\": 2, \"of\": 3 }" },
            { 1.3, "\"selector\": { \"kind\": \"oort\", \"count\": 2 }" },
            { 1.3, "\"selector\": { \"kind\": \"deadline\", \"count\": 2 }" },
            { 1.1, "\"selector\": { \"kind\": \"budget\", \"bytes\": \"1MB\" }" },
        };

    public static TheoryData<string> Topologies =>
        new()
        {
            """{ "roles": [{ "name": "trainer", "isDataConsumer": true }], "channels": [{ "name": "ring", "pair": ["trainer", "trainer"] }] }""",
            """{ "roles": [{ "name": "trainer", "isDataConsumer": true }, { "name": "aggregator" }],"""
                + """ "channels": [{ "name": "hall", "pair": ["trainer", "trainer"], "groupBy": { "label": "hall" } },"""
                + """ { "name": "param", "pair": ["trainer", "aggregator"] }] }""",
            """{ "roles": [{ "name": "trainer", "isDataConsumer": true }, { "name": "hall" }, { "name": "plant" }],"""
                + """ "channels": [{ "name": "machines", "pair": ["trainer", "hall"], "groupBy": { "label": "hall" } },"""
                + """ { "name": "halls", "pair": ["hall", "plant"] }] }""",
            """{ "roles": [{ "name": "trainer", "isDataConsumer": true },"""
                + """ { "name": "aggregator", "program": "asynchronous-aggregator", "settings": { "buffer": 4 } }],"""
                + """ "channels": [{ "name": "param", "pair": ["trainer", "aggregator"] }] }""",
            """{ "roles": [{ "name": "trainer", "isDataConsumer": true }, { "name": "hall", "replica": 2 }, { "name": "plant" }],"""
                + """ "channels": [{ "name": "machines", "pair": ["trainer", "hall"] },"""
                + """ { "name": "halls", "pair": ["hall", "plant"] }] }""",
            Coordinated,
        };

    public void Dispose() => _folder.Dispose();

    [Theory]
    [MemberData(nameof(Settings))]
    public Task It_learns_with_each_optimizer_rule_and_mode(double factor, string settings) =>
        CheckAsync(_meters, _meters.Text(settings), factor);

    // They need as many updates.
    [Theory]
    [InlineData(5, "krum")]
    [InlineData(5, "multi-krum")]
    [InlineData(7, "bulyan")]
    public Task It_learns_with_rules_that_leave_attackers_out(int devices, string rule)
    {
        var meters = new PowerMeters(_folder.Path, devices).Write();
        return CheckAsync(meters, meters.Text($"\"robust\": {{ \"kind\": \"{rule}\", \"attackers\": 1 }}"), 1.3);
    }

    [Theory]
    [MemberData(nameof(Channels))]
    public Task It_learns_with_each_codec_and_selector(double factor, string channel) =>
        CheckAsync(_meters, _meters.Text(topology: PowerMeters.Flat.Replace("CHANNEL", ", " + channel, StringComparison.Ordinal)), factor);

    [Theory]
    [MemberData(nameof(Topologies))]
    public Task It_learns_in_each_topology(string topology) =>
        CheckAsync(_meters, _meters.Text("\"rounds\": { \"count\": 12 }", topology), 1.1);

    [Theory]
    [InlineData("\"secureAggregation\": {}")]
    [InlineData("\"privacy\": { \"kind\": \"server\", \"clip\": 2, \"noise\": 0.001 }")]
    [InlineData("\"privacy\": { \"kind\": \"client\", \"clip\": 2, \"noise\": 0.001 }")]
    public Task It_learns_in_secret_in_a_scale_that_the_job_gives(string settings) =>
        CheckAsync(_meters, _meters.Text(settings, label: Given), 1.1, (440, 100));

    // The score is worked out again from the files and the final weights alone.
    private static async Task CheckAsync(PowerMeters meters, string text, double factor, (double Mean, double Deviation)? scale = null)
    {
        var clock = new VirtualClock();
        var engine = new SoftmaxEngine { OnTrain = (meter, token) => clock.Compute(PaceOf(meter), token) };
        var observer = await PowerMeters.Job(text, engine).RunAsync(clock);

        // An eager job never gets the update of its slowest trainer, and rightly warns about it.
        var isEager = text.Contains("\"eager\"", StringComparison.Ordinal);
        var doubts = observer.End!.Doubts.Where(doubt =>
            !isEager || !doubt.StartsWith("the job never learned from trainer_3 ", StringComparison.Ordinal)
        );
        Assert.Equal("completed", observer.End.State);
        Assert.Empty(doubts);
        Assert.True(observer.End.Reason is null || observer.End.Doubts.Count > 0, observer.End.Reason);
        var round = observer.End.Rounds[^1];
        var number = Assert.Single(observer.End.Rounds[^1].Numbers!);
        Assert.Equal((null, meters.Scored), (round.Accuracy, round.EvaluationRows));
        Assert.Equal(meters.ErrorOf(observer.End.Model.Values, scale), number.Mae, 1e-3);
        Assert.True(number.Mae < factor * meters.LeastSquares(), $"{number.Mae} against {meters.LeastSquares()}");
        Assert.True(number.Mean!.Mae > 5 * number.Mae);
    }

    // No two updates of a job come at the same time.
    private static TimeSpan PaceOf(string meter) => TimeSpan.FromSeconds(Math.Sqrt(2 + (0.7 * (meter[^1] - '0'))));
}
