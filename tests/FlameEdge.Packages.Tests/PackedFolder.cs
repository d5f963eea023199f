using System.IO.Compression;
using System.Xml.Linq;
using FlameEdge.Testing;

[assembly: AssemblyFixture(typeof(FlameEdge.Packages.Tests.PackedFolder))]

namespace FlameEdge.Packages.Tests;

/// <summary>What <c>./pack</c> writes, once for all tests. <c>./test all</c> has had it written.</summary>
public sealed class PackedFolder : IAsyncLifetime
{
    private const string Core = "FlameEdge.Core.";
    private static readonly string? s_written = Environment.GetEnvironmentVariable("FLAMEEDGE_PACKAGES") is { Length: > 0 } path
        ? path
        : null;
    private readonly TemporaryFolder _folder = new();

    public string Path => s_written ?? _folder.Path;

    /// <summary>The version that all packages have.</summary>
    public string Version { get; private set; } = string.Empty;

    /// <summary>The packages' ids.</summary>
    public IReadOnlyList<string> Ids { get; private set; } = [];

    /// <summary>Those of them that a project can reference; the others are the tool and the template.</summary>
    public IEnumerable<string> Libraries =>
        Ids.Where(id => !id.StartsWith("FlameEdge.Tool", StringComparison.Ordinal) && id != "FlameEdge.Templates");

    public async ValueTask InitializeAsync()
    {
        if (s_written is null)
        {
            await UserFolder.RunAsync(System.IO.Path.Combine(SharedData.RepositoryRoot, "pack"), Path);
        }

        var names = Directory.EnumerateFiles(Path).Select(file => System.IO.Path.GetFileNameWithoutExtension(file)).ToList();
        Version = names.Single(name => name.StartsWith(Core, StringComparison.Ordinal))[Core.Length..];
        Ids = [.. names.Select(name => name.Replace($".{Version}", string.Empty, StringComparison.Ordinal)).Order(StringComparer.Ordinal)];
    }

    public ValueTask DisposeAsync()
    {
        _folder.Dispose();
        return ValueTask.CompletedTask;
    }

    public ZipArchive Open(string id) => ZipFile.OpenRead(System.IO.Path.Combine(Path, $"{id}.{Version}.nupkg"));

    /// <summary>The version of a dependency that a package asks for.</summary>
    public string? NeededVersion(string id, string dependency) =>
        Manifest(id).Descendants("dependency").Single(one => one.Attribute("id")?.Value == dependency).Attribute("version")?.Value;

    /// <summary>The metadata of a package, without XML namespaces.</summary>
    public XElement Manifest(string id)
    {
        using var package = Open(id);
        using var text = package.Entries.Single(entry => entry.FullName.EndsWith(".nuspec", StringComparison.Ordinal)).Open();
        var manifest = XDocument.Load(text);
        foreach (var element in manifest.Descendants())
        {
            element.Name = element.Name.LocalName;
        }

        return manifest.Descendants("metadata").Single();
    }
}
