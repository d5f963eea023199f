using FlameEdge.Testing;

namespace FlameEdge.Tests.Documentation;

/// <summary>Readers find each page of the manual from its index.</summary>
public sealed class ManualIndexTests
{
    [Fact]
    public void The_index_lists_every_page()
    {
        var folder = Path.Combine(SharedData.RepositoryRoot, "docs");
        var index = File.ReadAllText(Path.Combine(folder, "README.md"));

        Assert.All(
            Directory
                .EnumerateFiles(folder, "*.md", SearchOption.TopDirectoryOnly)
                .Select(path => Path.GetFileName(path))
                .Where(name => name != "README.md"),
            name => Assert.Contains($"({name})", index, StringComparison.Ordinal)
        );
    }
}
