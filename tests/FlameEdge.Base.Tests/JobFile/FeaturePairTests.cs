using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.JobFile;

/// <summary>
/// Which features of a job can stand beside each other, for every pair of them on four topologies. A change of the list is a decision: run
/// with FLAMEEDGE_APPROVE=1 and read the difference.
/// </summary>
public class FeaturePairTests
{
    private static readonly string s_list = Path.Combine(
        SharedData.RepositoryRoot,
        "tests",
        "FlameEdge.Base.Tests",
        "JobFile",
        "feature-pairs.txt"
    );

    // Two of one slot cannot be written into one job.
    private static readonly Feature[] s_features =
    [
        .. new[] { "fedavgm", "fedadagrad", "fedadam", "fedyogi", "feddyn", "scaffold", "fednova" }.Select(kind => new Feature(
            kind,
            "optimizer",
            Job: $"\"optimizer\": \"{kind}\""
        )),
        new("fedprox", "optimizer", Job: "\"optimizer\": { \"kind\": \"fedprox\", \"mu\": 0.1 }"),
        new("fedgft", "optimizer", Job: "\"optimizer\": { \"kind\": \"fedgft\", \"fair\": \"sp\", \"feature\": \"x\" }"),
        new("robust", "robust", Job: "\"robust\": \"median\""),
        new("privacy at the server", "privacy", Job: "\"privacy\": { \"kind\": \"server\", \"clip\": 1, \"noise\": 1 }"),
        new("privacy at the clients", "privacy", Job: "\"privacy\": { \"kind\": \"client\", \"clip\": 1, \"noise\": 1 }"),
        new("secureAggregation", "secure", Job: "\"secureAggregation\": {}"),
        new("fedper", "personal", Job: "\"personal\": { \"kind\": \"fedper\", \"tensors\": \"head\" }"),
        new("ditto", "personal", Job: "\"personal\": { \"kind\": \"ditto\", \"lambda\": 0.1 }"),
        new("fine-tune", "personal", Job: "\"personal\": { \"kind\": \"fine-tune\", \"steps\": 5 }"),
        new("fedbalancer", "sampler", Job: "\"sampler\": \"fedbalancer\""),
        new("eager", "rounds", Job: "\"rounds\": { \"quorum\": 1, \"eager\": true }"),
        new("random", "selector", Lower: "\"selector\": { \"kind\": \"random\", \"count\": 2 }"),
        new("power-of-choice", "selector", Lower: "\"selector\": { \"kind\": \"power-of-choice\", \"count\": 2, \"of\": 3 }"),
        new("oort", "selector", Lower: "\"selector\": { \"kind\": \"oort\", \"count\": 2 }"),
        new("deadline", "selector", Lower: "\"selector\": { \"kind\": \"deadline\", \"count\": 2 }"),
        new("budget", "selector", Lower: "\"selector\": { \"kind\": \"budget\", \"bytes\": 1000000 }"),
        new(
            "poisson with privacy",
            "selector",
            Lower: "\"selector\": { \"kind\": \"poisson\", \"rate\": 0.5 }",
            Job: "\"privacy\": { \"kind\": \"server\", \"clip\": 1, \"noise\": 1 }",
            Also: "privacy"
        ),
        new("int8 up", "codec", Lower: "\"codec\": { \"up\": \"int8\" }"),
        new("top-k up", "codec", Lower: "\"codec\": { \"up\": \"top-k 1%\" }"),
        new("sign up", "codec", Lower: "\"codec\": { \"up\": \"sign\" }"),
        new("delta down", "codec", Lower: "\"codec\": { \"down\": \"delta + int8\" }", Upper: "\"codec\": { \"down\": \"delta + int8\" }"),
        new("asynchronous", "program", Top: "\"program\": \"asynchronous-aggregator\""),
        new("replicas", "replica", Middle: "\"replica\": 2"),
        new(
            "coordinator",
            "coordinator",
            Roles: "{ \"name\": \"c\", \"program\": \"coordinator\" }",
            Channels: "{ \"name\": \"ct\", \"pair\": [ \"t\", \"c\" ] }, { \"name\": \"cm\", \"pair\": [ \"m\", \"c\" ] }, { \"name\": "
                + "\"ca\", \"pair\": [ \"a\", \"c\" ] }"
        ),
        new("trees", "model", Job: "\"model\": { \"kind\": \"trees\" }"),
        new("predict: number", "predict", Job: "\"predict\": \"number\""),
    ];

    private static readonly Dictionary<string, Func<Feature, string>> s_topologies = new(StringComparer.Ordinal)
    {
        ["one aggregator"] = feature =>
            JobOf(
                feature,
                $$"""{ "name": "a"{{After(feature.Top)}} }""",
                $$"""{ "name": "p", "pair": [ "t", "a" ]{{After(feature.Lower)}} }"""
            ),
        ["two tiers"] = feature =>
            JobOf(
                feature,
                $$"""{ "name": "m"{{After(feature.Middle)}} }, { "name": "a"{{After(feature.Top)}} }""",
                $$"""{ "name": "p", "pair": [ "t", "m" ]{{After(feature.Lower)}} }, { "name": "g", "pair": [ "m", "a" ]{{After(feature.Upper)}} }"""
            ),
        ["a ring"] = feature => JobOf(feature, null, $$"""{ "name": "r", "pair": [ "t", "t" ]{{After(feature.Lower)}} }"""),
        ["rings below an aggregator"] = feature =>
            JobOf(
                feature,
                $$"""{ "name": "a"{{After(feature.Top)}} }""",
                $$"""{ "name": "r", "pair": [ "t", "t" ] }, { "name": "p", "pair": [ "t", "a" ]{{After(feature.Lower)}} }"""
            ),
    };

    [Fact]
    public void Each_pair_has_the_verdict_that_is_listed()
    {
        string[] verdicts = [.. s_topologies.SelectMany(topology => Verdicts(topology.Key, topology.Value))];
        if (Environment.GetEnvironmentVariable("FLAMEEDGE_APPROVE") == "1")
        {
            File.WriteAllLines(s_list, verdicts);
        }

        var listed = File.ReadAllLines(s_list);
        string[] difference =
        [
            .. listed.Except(verdicts).Select(line => "- " + line),
            .. verdicts.Except(listed).Select(line => "+ " + line),
        ];

        Assert.True(difference.Length == 0, string.Join('\n', difference));
    }

    private static IEnumerable<string> Verdicts(string topology, Func<Feature, string> jobOf)
    {
        Feature[] possible = [.. s_features.Where(feature => feature.Fits(topology) && IsSound(jobOf(feature)))];
        yield return $"{topology}: {string.Join(", ", possible.Select(feature => feature.Name))}";
        for (var first = 0; first < possible.Length; first++)
        {
            for (var second = first + 1; second < possible.Length; second++)
            {
                var one = possible[first];
                var other = possible[second];
                if (one.CanStandWith(other) && !IsSound(jobOf(one.With(other))))
                {
                    yield return $"{topology}: not {one.Name} with {other.Name}";
                }
            }
        }
    }

    private static bool IsSound(string json) => JobTexts.Read(json, Programs.BuiltIn).Found.IsEmpty;

    private static string JobOf(Feature feature, string? roles, string channels) =>
        $$"""
            {
              "job": "pair"{{After(feature.Job)}},
              "topology": {
                "roles": [ { "name": "t", "isDataConsumer": true }{{After(roles)}}{{After(feature.Roles)}} ],
                "channels": [ {{channels}}{{After(feature.Channels)}} ]
              },
              "datasets": [ "d-0", "d-1", "d-2", "d-3" ]
            }
            """;

    private static string After(string? text) => text is null ? string.Empty : $", {text}";

    private sealed record Feature(
        string Name,
        string Slot,
        string? Job = null,
        string? Lower = null,
        string? Upper = null,
        string? Top = null,
        string? Middle = null,
        string? Roles = null,
        string? Channels = null,
        string? Also = null
    )
    {
        // What a topology has no place for would change nothing there.
        public bool Fits(string topology) =>
            topology == "two tiers" || ((Middle ?? Roles) is null && (Top is null || topology != "a ring"));

        public bool CanStandWith(Feature other) => Slot != other.Slot && Slot != other.Also && Also != other.Slot;

        public Feature With(Feature other) =>
            new(
                Name,
                Slot,
                Both(Job, other.Job),
                Both(Lower, other.Lower),
                Both(Upper, other.Upper),
                Both(Top, other.Top),
                Both(Middle, other.Middle),
                Both(Roles, other.Roles),
                Both(Channels, other.Channels)
            );

        private static string? Both(string? one, string? other) =>
            one is null ? other
            : other is null ? one
            : $"{one}, {other}";
    }
}
