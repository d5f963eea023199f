using System.Text.RegularExpressions;
using FlameEdge.Testing;

namespace FlameEdge.Packages.Tests;

/// <summary>The C# programs that pages and the packages' own readmes show.</summary>
public sealed partial class CodeBlockTests(PackedFolder packed) : IDisposable
{
    private static readonly string[] s_pages =
    [
        "README.md",
        "docs/csharp.md",
        "docs/csharp-hosting.md",
        "docs/csharp-kinds.md",
        "docs/csharp-readings.md",
        "docs/csharp-roles.md",
        "docs/csharp-torch.md",
        "docs/predict.md",
    ];
    private readonly UserFolder _user = new(packed.Path);

    public void Dispose() => _user.Dispose();

    [Fact]
    public async Task Each_program_in_a_page_builds_as_it_stands()
    {
        var readmes = Directory
            .EnumerateDirectories(Path.Combine(SharedData.RepositoryRoot, "src"))
            .Select(folder => Path.Combine(folder, "README.md"))
            .Where(File.Exists);
        string[] pages = [.. s_pages.Select(page => Path.Combine(SharedData.RepositoryRoot, page)), .. readmes];
        var blocks = pages
            .SelectMany(page => CSharp().Matches(File.ReadAllText(page)).Select(block => block.Groups["code"].Value))
            .ToList();
        Assert.NotEmpty(blocks);

        await _user.NewAsync("console", "program");
        _user.Add("program", packed.Version, "FlameEdge.Cli");
        var project = await File.ReadAllTextAsync(_user["program", "program.csproj"]);
        _user.Add("program", packed.Version, "FlameEdge.Torch");
        var withTorch = await File.ReadAllTextAsync(_user["program", "program.csproj"]);
        foreach (var (index, code) in blocks.Index())
        {
            _user.Write($"block-{index}/block-{index}.csproj", code.Contains("Torch", StringComparison.Ordinal) ? withTorch : project);
            _user.Write($"block-{index}/Program.cs", code);
        }

        await _user.DotNetAsync("build", _user.Solution(blocks.Index().Select(block => $"block-{block.Index}")), "-nodeReuse:false");
    }

    // A block with a mark is an excerpt, which the tests of the pages compare with its file.
    [GeneratedRegex(
        "(?<!-->\n)^```csharp\n(?<code>.*?)^```$",
        RegexOptions.Multiline | RegexOptions.Singleline | RegexOptions.ExplicitCapture,
        10_000
    )]
    private static partial Regex CSharp();
}
