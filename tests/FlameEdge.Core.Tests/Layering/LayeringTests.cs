using System.Text.RegularExpressions;
using System.Xml.Linq;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Layering;

/// <summary>docs/decisions/0002-layers.md, kept true.</summary>
public partial class LayeringTests
{
    private const int Bound = SourceTree.RegexBoundMilliseconds;
    private static readonly string[] s_adapters = ["FlameEdge.Mqtt", "FlameEdge.LiteDb", "FlameEdge.Onnx", "FlameEdge.Torch"];

    // Hosts by what they build on; a host takes the technologies of the one below with it.
    private static readonly Dictionary<string, string[]> s_hosts = new(StringComparer.Ordinal)
    {
        ["FlameEdge"] = ["FlameEdge.Core", .. s_adapters],
        ["FlameEdge.Agent"] = ["FlameEdge"],
        ["FlameEdge.Agent.Torch"] = ["FlameEdge.Agent", "FlameEdge.Torch"],
        ["FlameEdge.View"] = ["FlameEdge"],
        ["FlameEdge.Cli"] = ["FlameEdge.Agent", "FlameEdge.View"],
        ["FlameEdge.Tool"] = ["FlameEdge.Cli"],
    };

    // What a technology's package and its namespaces start with, and the one project that may name them.
    private static readonly Dictionary<string, string> s_owners = new(StringComparer.Ordinal)
    {
        ["MQTTnet"] = "FlameEdge.Mqtt",
        ["LiteDB"] = "FlameEdge.LiteDb",
        ["Microsoft.ML.OnnxRuntime"] = "FlameEdge.Onnx",
        ["TorchSharp"] = "FlameEdge.Torch",
        ["YamlDotNet"] = "FlameEdge",
        ["Spectre"] = "FlameEdge.Cli",
        ["System.CommandLine"] = "FlameEdge.Agent",
        ["ScottPlot"] = "FlameEdge.Cli",
        ["ExcelDataReader"] = "FlameEdge.Cli",
        ["Parquet"] = "FlameEdge.Cli",
        ["SkiaSharp"] = "FlameEdge.Cli",
        ["OpenTelemetry"] = "FlameEdge.Cli",
        ["Microsoft.AspNetCore"] = "FlameEdge.View",
    };

    // Public types that lie in the folder that owns them and keep the namespace of their first release.
    private static readonly Dictionary<string, string> s_otherNamespaces = new(StringComparer.Ordinal)
    {
        ["Collaborative/DemandBook.cs"] = "Collaborative.Drift",
        ["Collaborative/Intake.cs"] = "Collaborative.Boosting",
        ["Collaborative/Lineage.cs"] = "Collaborative.Boosting",
        ["Collaborative/Regression/ValueBatches.cs"] = "Collaborative.Streams",
        ["Collaborative/Streams/ExampleStore.cs"] = "Collaborative",
        ["Control/Jobs/FleetJson.cs"] = "Control.Fleet",
        ["Data/Csv/MeasuredFile.cs"] = "Models.Loading.Csv",
        ["Data/DatasetFormatKinds.cs"] = "Models.Loading",
        ["Data/Loading/DatasetLoader.cs"] = "Models.Loading",
        ["Data/Loading/FileDatasets.cs"] = "Models.Loading",
        ["Live/Running/LiveFigures.cs"] = "Hosting.Monitoring",
        ["Live/Running/LiveMonitors.cs"] = "Hosting.Monitoring",
        ["Live/Running/MonitorHost.cs"] = "Live",
        ["Models/DescribedRows.cs"] = "Models.Description",
        ["Models/Description/NumberLabel.cs"] = "Models",
        ["Models/IDescribedDatasets.cs"] = "Models.Description",
        ["Rounds/SiteClass.cs"] = "Telemetry",
        ["Telemetry/Collecting/TelemetryCollector.cs"] = "Hosting.Telemetry",
        ["Telemetry/Collecting/TelemetryDatasets.cs"] = "Hosting.Telemetry",
        ["Telemetry/Collecting/TelemetryStatus.cs"] = "Hosting.Telemetry",
        ["Telemetry/TelemetryBurst.cs"] = "Models.Telemetry",
        ["Telemetry/TelemetryDecoding.cs"] = "Models.Telemetry",
        ["Telemetry/TelemetryOfflineRule.cs"] = "Models.Telemetry",
        ["Telemetry/TelemetryReading.cs"] = "Models.Telemetry",
        ["Telemetry/TelemetrySettings.cs"] = "Models.Telemetry",
        ["Telemetry/WindowFeatures.cs"] = "Models.Telemetry",
    };

    private static readonly HashSet<(string Folder, string Type)> s_coreTypes =
    [
        .. CoreLayers
            .Types.Where(type =>
                type is { IsNested: false, Namespace: not null } && type.Namespace.StartsWith("FlameEdge.", StringComparison.Ordinal)
            )
            .SelectMany(type =>
                (IEnumerable<(string, string)>)
                    [
                        (type.Namespace!.Split('.')[1], type.Name.Split('`')[0]),
                        (type.Namespace.Split('.')[1], type.Namespace.Split('.')[^1]),
                    ]
            ),
    ];

    public static TheoryData<string> Projects => [.. SourceTree.Projects];

    [Theory]
    [MemberData(nameof(Projects))]
    public void Hosts_use_adapters_and_adapters_only_the_core(string project)
    {
        var references = References(project, "ProjectReference").Select(path => Path.GetFileNameWithoutExtension(path)).ToArray();

        var allowed = s_adapters.Contains(project)
            ? CoreAssemblies.Parts
            : CoreLayers.Projects.GetValueOrDefault(project) ?? s_hosts[project];
        Assert.Empty(references.Except(allowed));
    }

    [Theory]
    [MemberData(nameof(Projects))]
    public void A_technology_is_named_by_one_project(string project)
    {
        var foreign = s_owners
            .Where(owner => owner.Value != project && !(project == "FlameEdge.Cli" && owner.Value == "FlameEdge.Agent"))
            .Select(owner => owner.Key)
            .ToArray();

        Assert.DoesNotContain(References(project, "PackageReference"), package => foreign.Any(name => IsOf(package, name)));
        Assert.DoesNotContain(SourceTree.Lines(project), line => foreign.Any(name => Names(line.Text, name)));
    }

    [Fact]
    public void A_package_is_referenced_by_one_project()
    {
        var packages = SourceTree
            .Projects.SelectMany(project => References(project, "PackageReference").Distinct())
            .Where(package =>
                !package.StartsWith("Microsoft.Extensions.", StringComparison.Ordinal)
                && !package.StartsWith("System.IO.", StringComparison.Ordinal)
                && !package.StartsWith("System.Numerics.", StringComparison.Ordinal)
                // ONNX files and Sparkplug messages are both Protocol Buffers.
                && package is not ("Google.Protobuf" or "Grpc.Tools")
            );

        Assert.DoesNotContain(packages.CountBy(package => package), count => count.Value > 1);
    }

    [Theory]
    [InlineData("FlameEdge.Core")]
    [InlineData("FlameEdge.Base")]
    [InlineData("FlameEdge.Data")]
    [InlineData("FlameEdge.Telemetry")]
    [InlineData("FlameEdge.Federated")]
    [InlineData("FlameEdge.Collaborative")]
    [InlineData("FlameEdge.Live")]
    [InlineData("FlameEdge.Control")]
    [InlineData("FlameEdge.Mqtt")]
    [InlineData("FlameEdge.LiteDb")]
    [InlineData("FlameEdge.Onnx")]
    [InlineData("FlameEdge")]
    public void The_device_side_compiles_ahead_of_time(string project) =>
        Assert.Equal("true", XDocument.Load(SourceTree.ProjectFile(project)).Descendants("IsAotCompatible").SingleOrDefault()?.Value);

    [Theory]
    [InlineData("src/FlameEdge.Agent/FlameEdge.Agent.csproj")]
    [InlineData("src/FlameEdge.Cli/FlameEdge.Cli.csproj")]
    [InlineData("samples/my-own-role/MyOwnRole.csproj")]
    public void A_program_publishes_as_native_code(string project) =>
        Assert.Contains(XDocument.Load(Path.Combine(SourceTree.Root, project)).Descendants("Import"), import =>
            import.Attribute("Project")!.Value.EndsWith("NativeProgram.props", StringComparison.Ordinal)
        ); // An import names something.

    [Fact]
    public void Who_carries_libtorch_cures_its_binding()
    {
        var carriers = SourceTree
            .Files(SourceTree.Root, "*.csproj")
            .Select(path => (Path: path, Text: File.ReadAllText(path)))
            .Where(project => project.Text.Contains("\"libtorch-", StringComparison.Ordinal));

        Assert.All(carriers, project =>
        {
            // The package brings the targets with it.
            Assert.Matches("TorchNative.targets|PackageReference Include=\"FlameEdge.Torch\"", project.Text);
            Assert.Contains("<RuntimeIdentifier>linux-x64<", project.Text, StringComparison.Ordinal);
        });
    }

    [Fact]
    public void Every_folder_of_the_core_has_its_layer() =>
        Assert.Equal(
            CoreLayers.All.SelectMany(layer => layer).Order(StringComparer.Ordinal),
            CoreLayers.Folders.Keys.Order(StringComparer.Ordinal)
        );

    [Theory]
    [InlineData("src", 40_000)]
    [InlineData("tests", 25_000)]
    public void No_project_is_so_large_that_a_change_compiles_slowly(string folder, int mostLines) =>
        Assert.All(Directory.GetDirectories(Path.Combine(SourceTree.Root, folder)), project =>
            Assert.InRange(SourceTree.Files(project, "*.cs").Sum(path => File.ReadLines(path).Count()), 0, mostLines)
        );

    [Fact]
    public void A_folder_of_the_core_uses_lower_ones_only()
    {
        var broken = new List<string>();
        foreach (var (rank, folder) in CoreLayers.All.SelectMany((layer, rank) => layer.Select(folder => (rank, folder))))
        {
            string[] forbidden = [.. CoreLayers.All.Skip(rank).SelectMany(layer => layer).Where(other => other != folder)];
            var lines = SourceTree
                .Lines(CoreLayers.Folders[folder], CoreLayers.PathOf(folder))
                .Where(line => !NamesKeptNamespace(line.Text));
            broken.AddRange(
                lines.Where(line => Used(line.Text).Any(forbidden.Contains)).Select(line => $"{line.Place}: {line.Text.Trim()}")
            );
        }

        Assert.Empty(broken);
    }

    [Theory]
    [InlineData("using FlameEdge.State;", "State")]
    [InlineData("using Reading = FlameEdge.JobFile.Reading;", "JobFile")]
    [InlineData("    await store.CommitAsync([new State.StateChange(a, b)]);", "State")]
    [InlineData("    var folder = JobFile.Reading.HomeFolder.Expand(path);", "JobFile")]
    [InlineData("    Parameters.Replace(file, problems);", null)]
    [InlineData("    await context.State.CommitAsync(changes);", null)]
    public void The_rule_sees_usings_and_qualified_names(string line, string? folder) =>
        Assert.Equal(folder is null ? [] : [folder], Used(line));

    [Theory]
    [MemberData(nameof(Projects))]
    public void A_folder_is_a_namespace(string project)
    {
        var source = Path.Combine(SourceTree.Root, "src", project);
        var broken = SourceTree
            .Files(source, "*.cs")
            .Select(path => (Path: path, Namespace: Namespace().Match(File.ReadAllText(path))))
            .Where(file => file.Namespace.Success && file.Namespace.Groups["name"].Value != Expected(file.Path))
            .Select(file =>
                $"{CoreLayers.PlaceOf(project, file.Path).Replace(Path.DirectorySeparatorChar, '/')}: {file.Namespace.Groups["name"].Value}"
            );

        Assert.Equal(
            project switch
            {
                // Where .NET programs find it without a using.
                "FlameEdge" => ["Services/FlameEdgeServices.cs: Microsoft.Extensions.DependencyInjection"],
                _ => s_otherNamespaces
                    .Where(file => CoreLayers.Folders[file.Key.Split('/')[0]] == project)
                    .Select(file => $"{file.Key}: FlameEdge.{file.Value}"),
            },
            broken
        );

        string Expected(string path) =>
            string.Join(
                '.',
                CoreLayers
                    .PlaceOf(project, path)
                    .Split(Path.DirectorySeparatorChar)[..^1]
                    .Prepend(CoreLayers.Projects.ContainsKey(project) ? "FlameEdge" : project)
            );
    }

    [Fact]
    public void No_file_knows_a_developers_machine()
    {
        var broken = SourceTree
            .Files(SourceTree.Root)
            .Where(path => !IsBinary(path))
            .SelectMany(path =>
                File.ReadLines(path)
                    .Select((line, index) => (Place: $"{Path.GetRelativePath(SourceTree.Root, path)}:{index + 1}", Line: line))
            )
            .Where(line => MachinePath().IsMatch(line.Line) || Registry().IsMatch(line.Line))
            .Select(line => $"{line.Place}: {line.Line.Trim()}");

        Assert.Empty(broken);
    }

    // No folder has these names. FolderOrderTests checks the uses of their types.
    private static bool NamesKeptNamespace(string line) =>
        line.EndsWith(" FlameEdge.Hosting.Telemetry;", StringComparison.Ordinal)
        || line.EndsWith(" FlameEdge.Hosting.Monitoring;", StringComparison.Ordinal);

    private static string[] References(string project, string kind) =>
        [
            .. XDocument
                .Load(SourceTree.ProjectFile(project))
                .Descendants(kind)
                .Attributes("Include")
                .Select(include => include.Value.Replace('\\', '/')),
        ];

    private static bool IsOf(string package, string name) => package == name || package.StartsWith(name + ".", StringComparison.Ordinal);

    private static bool Names(string line, string name) =>
        line.Contains(name, StringComparison.Ordinal)
        && Regex.IsMatch(
            line,
            $@"(?<![\w.""-]){Regex.Escape(name)}\.[A-Z]|^\s*(global )?using (static )?{Regex.Escape(name)}\s*[.;]",
            RegexOptions.None,
            SourceTree.RegexBound
        );

    /// <summary>Folders of the core that a line names: in a using, or before the name of a type that stands there.</summary>
    private static IEnumerable<string> Used(string line) =>
        Using().Match(line) is { Success: true } match
            ? [match.Groups["folder"].Value]
            : Qualified()
                .Matches(line)
                .Where(one => one.Groups["root"].Success || s_coreTypes.Contains((one.Groups["folder"].Value, one.Groups["type"].Value)))
                .Select(one => one.Groups["folder"].Value);

    private static bool IsBinary(string path)
    {
        using var file = File.OpenRead(path);
        Span<byte> start = stackalloc byte[8000];
        return start[..file.ReadAtLeast(start, start.Length, throwOnEndOfStream: false)].Contains((byte)0);
    }

    [GeneratedRegex(@"^\s*(?:global )?using (?:static )?(?:\w+ = )?FlameEdge\.(?<folder>\w+)", RegexOptions.ExplicitCapture, Bound)]
    private static partial Regex Using();

    [GeneratedRegex(
        @"(?<![\w.])(?<root>FlameEdge\.)?(?<folder>[A-Z]\w+)(\.[A-Z]\w+)*?\.(?<type>[A-Z]\w+)",
        RegexOptions.ExplicitCapture,
        Bound
    )]
    private static partial Regex Qualified();

    [GeneratedRegex(@"^namespace (?<name>[\w.]+);", RegexOptions.Multiline | RegexOptions.ExplicitCapture, Bound)]
    private static partial Regex Namespace();

    // A home, a workplace or a drive; the pattern must not match itself.
    [GeneratedRegex(@"(?<![\w.\-}])/(ho[m]e|ro[o]t|wo[r]k|Us[e]rs)/\w|[A-Z]:\\Us[e]rs", RegexOptions.ExplicitCapture, Bound)]
    private static partial Regex MachinePath();

    [GeneratedRegex(@"https?://[\w.\-]*(nug[e]t|regist[r]y|artifact[o]ry|proxy)[\w.\-]*", RegexOptions.ExplicitCapture, Bound)]
    private static partial Regex Registry();
}
