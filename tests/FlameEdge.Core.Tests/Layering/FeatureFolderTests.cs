using System.Text.RegularExpressions;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Layering;

/// <summary>
/// A feature of federated learning is a folder: nothing outside names it but <c>Features.cs</c>, and the few places below.
/// </summary>
public partial class FeatureFolderTests
{
    private static readonly string s_federated = CoreLayers.PathOf("Federated");

    // A folder uses those of the lines above it. Those of the first line know each other, all others are strangers.
    private static readonly string[][] s_order =
    [
        ["Aggregation", "Exchange", "HeldOut", "Agreement", "Stopping"],
        ["Training"],
        ["Privacy"],
        ["Collecting"],
        [
            "Selection",
            "Sampling",
            "Coordination",
            "Replicas",
            "Fairness",
            "Personal",
            "SecureAggregation",
            "Ring",
            "Trees",
            "Solving",
            "OnlyScoring",
        ],
        ["Hybrid"],
    ];

    private static readonly string[] s_features = ["Privacy", .. s_order[4], .. s_order[5]];

    // File, feature, and why it has to be so.
    private static readonly Dictionary<(string File, string Feature), string> s_exceptions = new()
    {
        [("RunProgress", "Privacy")] = "a budget ends the job and stands in each round's result",
        [("ServerStep", "Privacy")] = "adds the noise where the mean is made",
        [("UpdateIntake", "Privacy")] = "bounds an update while it is added",
        [("UpdateStore", "Sampling")] = "a stored update keeps its form",
        [("Heads", "Sampling")] = "the heads of messages are the protocol",
        [("RunSnapshot", "Selection")] = "a snapshot keeps its form",
        [("RunSnapshot", "Sampling")] = "a snapshot keeps its form",
        [("SnapshotSource", "Selection")] = "a snapshot keeps its form",
        [("SnapshotSource", "Sampling")] = "a snapshot keeps its form",
        [("BlobSweep", "Hybrid")] = "must read every document that names a blob",
        [("Optimizers", "Fairness")] = "is the table of all optimizers",
        [("DeviceScores", "Training")] = "devices score a model as part of a trainer's round",
        [("FedGftServer", "Fairness")] = "its terms travel beside the model",
    };

    private static IEnumerable<(string File, string Folder, string Used, string Place)> Uses =>
        from path in SourceTree.Files(s_federated, "*.cs")
        let folder = Path.GetFileName(Path.GetDirectoryName(path)!)
        let file = Path.GetFileNameWithoutExtension(path)
        from line in File.ReadLines(path).Select((text, index) => (Text: text, Number: index + 1))
        from Match match in Name().Matches(line.Text)
        let used = match.Groups["folder"].Value
        where used != folder && s_order.Any(level => level.Contains(used))
        select (file, folder, used, $"{Path.GetRelativePath(s_federated, path)}:{line.Number}: {line.Text.Trim()}");

    [Fact]
    public void Only_the_file_of_all_features_names_a_feature_outside_its_folder()
    {
        var broken = Uses.Where(use =>
            s_features.Contains(use.Used)
            && !s_features.Contains(use.Folder)
            && use.File != "Features"
            && !s_exceptions.ContainsKey((use.File, use.Used))
        );

        Assert.Empty(broken.Select(use => use.Place));
    }

    [Fact]
    public void A_folder_uses_those_below_it()
    {
        var broken = Uses.Where(use =>
            LevelOf(use.Folder) is { } level
            && LevelOf(use.Used) >= level
            && !(level == 0 && LevelOf(use.Used) == 0)
            && !s_exceptions.ContainsKey((use.File, use.Used))
        );

        Assert.Empty(broken.Select(use => use.Place));
    }

    [Fact]
    public void Every_exception_is_still_one()
    {
        var used = Uses.Select(use => (use.File, use.Used)).ToHashSet();

        Assert.Empty(s_exceptions.Keys.Except(used));
    }

    [Fact]
    public void Every_folder_has_its_place() => Assert.Empty(CoreLayers.Inside(s_federated).Except(s_order.SelectMany(level => level)));

    // Corrections and rules are part of the mathematics that they stand in.
    private static int? LevelOf(string folder) =>
        folder is "Corrections" or "Robust" ? 0
        : Array.FindIndex(s_order, level => level.Contains(folder)) is >= 0 and var index ? index
        : null;

    [GeneratedRegex(
        @"(^\s*using FlameEdge\.Federated\.(Aggregation\.)?|(?<![\w.""])(?=[A-Z]\w+\.[A-Z]))(?<folder>[A-Z]\w+)",
        RegexOptions.ExplicitCapture,
        SourceTree.RegexBoundMilliseconds
    )]
    private static partial Regex Name();
}
