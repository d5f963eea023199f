using System.Text.RegularExpressions;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Layering;

/// <summary>The order of folders inside a large folder of the core: one uses only those left of its own bar.</summary>
public partial class FolderOrderTests
{
    // "." is what lies in the large folder itself.
    private static readonly Dictionary<string, string> s_orders = new(StringComparer.Ordinal)
    {
        ["Channels"] = ". | Forms, Presence | InMemory, Transfer",
        ["Control"] = "., Content, Fleet | Gates, Jobs, Profiles",
        ["Data"] = ". | Csv, Released, Samples, Vibration | Code, Copies | Loading",
        ["JobFile"] = "Reading | Checks | . | Flame",
        ["Live"] =
            "People | ., Answers, Detecting | Fields | Settings | Classifying, History, Journal, Questions | Numbers, Samples "
            + "| Devices | HomeAssistant, Notifying | Running | Playing",
        ["Models"] = "Description | . | Declared, Loops | Modules",
        ["Parameters"] = ". | Codecs, Tensors",
        ["Tasklets"] = "Messages | .",
        ["Telemetry"] = "Media | . | Decoding | Modes, Payloads, Readings | Collecting | Finding",
        ["Collaborative"] =
            "Wire | Snapshots | Streams, Networks | Packets | Boosting | Directory, Significance, Ending | Drift | . | "
            + "Relative | Regression, Stored, Live | Messages, Results | Roles, Bench",
    };

    // Where a type lies, by its full name: a few public ones keep the namespace of their first release in another folder.
    private static readonly Dictionary<string, string> s_folders = (
        from project in CoreLayers.Projects.Keys
        let root = Path.Combine(SourceTree.Root, "src", project)
        from path in SourceTree.Files(root, "*.cs")
        from name in TypesOf(File.ReadAllText(path))
        select (Name: name, Folder: Path.GetDirectoryName(CoreLayers.PlaceOf(project, path))!)
    )
        .DistinctBy(type => type.Name)
        .ToDictionary(type => type.Name, type => type.Folder, StringComparer.Ordinal);

    public static TheoryData<string> Large => [.. s_orders.Keys];

    private static IEnumerable<Type> CoreTypes => CoreLayers.Types.Where(type => !type.IsNested);

    // Together with the orders, this leaves no circle outside Federated, which has FeatureFolderTests.
    [Fact]
    public void Every_folder_with_folders_inside_has_an_order()
    {
        var large = s_folders.Values.Select(folder => folder.Split(Path.DirectorySeparatorChar)).Where(parts => parts.Length > 1);

        Assert.Equal(["Federated"], large.Select(parts => parts[0]).Except(s_orders.Keys));
    }

    [Fact]
    public void A_type_uses_only_lower_layers_whatever_its_namespace()
    {
        var broken = CoreTypes
            .SelectMany(type => TypeUses.Of(type).Select(used => (Type: type, Used: used)))
            .Where(use => TopOf(use.Type) is { } from && TopOf(use.Used) is { } to && from != to && LayerOf(to) >= LayerOf(from))
            .Select(use => $"{use.Type.FullName} uses {use.Used.FullName}");

        Assert.Empty(broken);

        static int LayerOf(string folder) => Array.FindIndex(CoreLayers.All, layer => layer.Contains(folder));
    }

    [Theory]
    [MemberData(nameof(Large))]
    public void Every_folder_inside_has_its_place(string large)
    {
        var inside = CoreLayers.Inside(CoreLayers.PathOf(large)).Append(".");

        Assert.Equal(inside.Order(StringComparer.Ordinal), Ranks(large).Keys.Order(StringComparer.Ordinal));
    }

    [Theory]
    [MemberData(nameof(Large))]
    public void A_folder_uses_only_those_left_of_its_own_bar(string large)
    {
        var ranks = Ranks(large);
        var types = CoreTypes.Where(type => TopOf(type) == large).ToArray();

        var broken = types
            .SelectMany(type =>
                TypeUses.Of(type).Select(used => (Type: type, From: PlaceIn(large, type)!, Used: used, To: PlaceIn(large, used)))
            )
            .Where(use => use.To is not null && use.To != use.From && ranks[use.To] >= ranks[use.From])
            .Select(use => $"{use.From}/{use.Type.Name} uses {use.To}/{use.Used.Name}");

        var named = CoreTypes.Where(type => $"{type.Namespace}.".StartsWith($"FlameEdge.{large}.", StringComparison.Ordinal));

        // The classes that the build makes from wire.proto have no source file.
        const string Generated = "FlameEdge.Telemetry.Payloads.Sparkplug.Wire";
        Assert.DoesNotContain(named, type => TopOf(type) is null && !$"{type}".StartsWith(Generated, StringComparison.Ordinal));
        Assert.Empty(broken);
    }

    [Fact]
    public void Uses_are_found_in_code_and_signatures()
    {
        var uses = TypeUses.Of(typeof(FolderOrderTests));

        Assert.Contains(typeof(SourceTree), uses);
        Assert.Contains(typeof(TypeUses), uses);
        Assert.DoesNotContain(uses, type => type.Name == nameof(LayeringTests)); // A constant names no type.
    }

    private static Dictionary<string, int> Ranks(string large) =>
        s_orders[large]
            .Split('|')
            .SelectMany((bar, rank) => bar.Split(',').Select(folder => (Folder: folder.Trim(), rank)))
            .ToDictionary(place => place.Folder, place => place.rank, StringComparer.Ordinal);

    private static string? TopOf(Type type) =>
        s_folders.GetValueOrDefault($"{type.Namespace}.{type.Name.Split('`')[0]}")?.Split(Path.DirectorySeparatorChar)[0];

    /// <summary>The folder inside the large one, null for a type from elsewhere. Folders further inside belong to it.</summary>
    private static string? PlaceIn(string large, Type type) =>
        s_folders.GetValueOrDefault($"{type.Namespace}.{type.Name.Split('`')[0]}")?.Split(Path.DirectorySeparatorChar)
            is [var first, .. var rest]
        && first == large
            ? rest is [var inside, ..]
                ? inside
                : "."
            : null;

    private static IEnumerable<string> TypesOf(string source) =>
        Declaration().Matches(source).Select(type => $"{Namespace().Match(source).Groups["name"].Value}.{type.Groups["name"].Value}");

    [GeneratedRegex(
        @"^namespace (?<name>[\w.]+);",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture,
        SourceTree.RegexBoundMilliseconds
    )]
    private static partial Regex Namespace();

    [GeneratedRegex(
        @"^[a-z][a-z ]*? (class|struct|interface|enum|record struct|record class|record|delegate [^(]+?) (?<name>\w+)(?=[\s(<:;{])",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture,
        SourceTree.RegexBoundMilliseconds
    )]
    private static partial Regex Declaration();
}
