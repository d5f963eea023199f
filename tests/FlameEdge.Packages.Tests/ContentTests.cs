using System.IO.Compression;
using System.Reflection.Metadata;
using System.Text;
using FlameEdge.Testing;

namespace FlameEdge.Packages.Tests;

/// <summary>What is in the packages.</summary>
public class ContentTests(PackedFolder packed)
{
    // Portable PDB format, custom debug information.
    private static readonly Guid s_embeddedSource = new("0E8A571B-6926-466E-B4AD-8AB04611F5FE");

    [Fact]
    public void There_is_a_package_for_each_purpose() =>
        Assert.Equal(
            [
                "FlameEdge",
                "FlameEdge.Agent",
                "FlameEdge.Base",
                "FlameEdge.Cli",
                "FlameEdge.Collaborative",
                "FlameEdge.Control",
                "FlameEdge.Core",
                "FlameEdge.Data",
                "FlameEdge.Federated",
                "FlameEdge.LiteDb",
                "FlameEdge.Live",
                "FlameEdge.Mqtt",
                "FlameEdge.Onnx",
                "FlameEdge.Telemetry",
                "FlameEdge.Templates",
                "FlameEdge.Tool",
                "FlameEdge.Tool.linux-arm64",
                "FlameEdge.Tool.linux-x64",
                "FlameEdge.Tool.osx-arm64",
                "FlameEdge.Tool.win-x64",
                "FlameEdge.Torch",
            ],
            packed.Ids
        );

    [Fact]
    public void Each_has_a_readme_an_icon_and_a_licence() => Assert.All(packed.Ids, id =>
        {
            var manifest = packed.Manifest(id);
            using var package = packed.Open(id);

            Assert.Equal("Apache-2.0", manifest.Element("license")?.Value);
            Assert.NotNull(package.GetEntry(manifest.Element("readme")?.Value ?? "no readme"));
            Assert.NotNull(package.GetEntry(manifest.Element("icon")?.Value ?? "no icon"));
        });

    [Fact]
    public void None_asks_for_more_than_the_first_release_of_NET_11() => Assert.All(packed.Libraries, id => Assert.All(
                packed
                    .Manifest(id)
                    .Descendants("dependency")
                    // A dependency has an id.
                    .Where(dependency => dependency.Attribute("id")!.Value.StartsWith("Microsoft.Extensions.", StringComparison.Ordinal)),
                dependency => Assert.Equal("11.0.0", dependency.Attribute("version")?.Value)
            ));

    // A program that names a lower version than ours cannot add FlameEdge (NU1605). So a higher one needs a line in the changelog.
    [Theory]
    [InlineData("FlameEdge.Base", "Polly.Core", "8.9.1")]
    [InlineData("FlameEdge.Base", "System.IO.Hashing", "11.0.1")]
    [InlineData("FlameEdge.Base", "System.Numerics.Tensors", "11.0.1")]
    [InlineData("FlameEdge.Telemetry", "System.Formats.Cbor", "11.0.0")]
    [InlineData("FlameEdge", "YamlDotNet", "18.1.3")]
    public void A_common_library_has_the_version_that_the_changelog_names(string id, string library, string version) =>
        Assert.Equal(version, packed.NeededVersion(id, library));

    [Fact]
    public void Our_packages_need_each_other_at_exactly_their_own_version()
    {
        var versions =
            from id in packed.Libraries
            from dependency in packed.Manifest(id).Descendants("dependency")
            where packed.Ids.Contains(dependency.Attribute("id")?.Value)
            select dependency.Attribute("version")?.Value;

        Assert.Equal([$"[{packed.Version}]"], versions.Distinct());
    }

    [Theory]
    [InlineData("FlameEdge.LiteDb")]
    [InlineData("FlameEdge.Mqtt")]
    [InlineData("FlameEdge.Onnx")]
    [InlineData("FlameEdge.Torch")]
    public void An_adapter_brings_the_whole_core(string adapter) => Assert.NotNull(packed.NeededVersion(adapter, "FlameEdge.Core"));

    [Fact]
    public void Symbols_hold_every_source_and_no_file_knows_the_build_machine()
    {
        string[] places = [SharedData.RepositoryRoot, Environment.GetFolderPath(Environment.SpecialFolder.UserProfile)];
        foreach (var id in packed.Libraries)
        {
            using var package = packed.Open(id);
            var assemblies = package.Entries.Where(entry => entry.Name.EndsWith(".dll", StringComparison.Ordinal)).ToList();
            foreach (var assembly in assemblies)
            {
                var symbols = Bytes(package.GetEntry(Path.ChangeExtension(assembly.FullName, ".pdb"))!); // Null fails the test.
                Assert.DoesNotContain(places, place => Holds(Bytes(assembly), place) || Holds(symbols, place));
                Assert.All(Sources(symbols), source =>
                    Assert.True(source.IsInside && source.Path.StartsWith("/_/", StringComparison.Ordinal), $"{assembly.Name}: {source}")
                );
            }
        }
    }

    [Theory]
    [InlineData("linux-x64")]
    [InlineData("linux-arm64")]
    [InlineData("win-x64")]
    [InlineData("osx-arm64")]
    public void The_tool_is_small(string system)
    {
        using var package = packed.Open($"FlameEdge.Tool.{system}");

        SizeCeiling.Check($"the tool for {system}", package.Entries.Sum(entry => entry.Length));
    }

    [Theory]
    [InlineData("linux-x64")]
    [InlineData("osx-arm64")]
    public void The_tool_brings_the_page_and_runs_without_ASP_NET_Core(string system)
    {
        using var package = packed.Open($"FlameEdge.Tool.{system}");

        Assert.Single(package.Entries, static entry => entry.Name == "flame-edge-view.dll");
        Assert.Contains("Microsoft.AspNetCore.App", Text("flame-edge-view.runtimeconfig.json"), StringComparison.Ordinal);
        Assert.DoesNotContain("Microsoft.AspNetCore.App", Text("flame-edge.runtimeconfig.json"), StringComparison.Ordinal);

        string Text(string name) => Encoding.UTF8.GetString(Bytes(package.Entries.Single(entry => entry.Name == name)));
    }

    private static byte[] Bytes(ZipArchiveEntry entry)
    {
        using var file = entry.Open();
        var bytes = new byte[entry.Length];
        file.ReadExactly(bytes);
        return bytes;
    }

    private static bool Holds(byte[] file, string text) => file.AsSpan().IndexOf(Encoding.UTF8.GetBytes(text)) >= 0;

    private static List<(string Path, bool IsInside)> Sources(byte[] symbols)
    {
        using var file = new MemoryStream(symbols);
        using var provider = MetadataReaderProvider.FromPortablePdbStream(file);
        var reader = provider.GetMetadataReader();
        return
        [
            .. reader.Documents.Select(document =>
                (
                    reader.GetString(reader.GetDocument(document).Name),
                    reader
                        .GetCustomDebugInformation(document)
                        .Any(info => reader.GetGuid(reader.GetCustomDebugInformation(info).Kind) == s_embeddedSource)
                )
            ),
        ];
    }
}
