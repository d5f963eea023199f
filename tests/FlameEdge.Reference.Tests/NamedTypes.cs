using System.Text.RegularExpressions;
using FlameEdge.Testing;

namespace FlameEdge.Reference.Tests;

/// <summary>Finds the names of types in the code of guides, samples and templates.</summary>
internal static partial class NamedTypes
{
    // These folders hold build output, or pages that are no guides.
    private static readonly string[] s_skipped = ["bin", "obj", "out", "api", "reference", "reports", "decisions"];
    private static readonly string[] s_folders = ["docs", "samples", "src/FlameEdge.Templates"];

    /// <summary>All words in the checkout's guides and samples that may name a type.</summary>
    public static IEnumerable<string> Read() =>
        s_folders
            .SelectMany(static folder => FilesIn(Path.Combine(SharedData.RepositoryRoot, folder)))
            .Concat(
                SourceTree.Projects.Select(static project => Path.Combine(SourceTree.Root, "src", project, "README.md")).Where(File.Exists)
            )
            .Append(Path.Combine(SharedData.RepositoryRoot, "README.md"))
            .SelectMany(static path =>
                Path.GetExtension(path) switch
                {
                    ".cs" => InCode(File.ReadAllText(path)),
                    ".md" => InPage(File.ReadAllText(path)),
                    _ => [],
                }
            );

    /// <summary>The words in a page's C# blocks and inline code that may name a type.</summary>
    public static IEnumerable<string> InPage(string page) =>
        CodeOfPage().Matches(page).SelectMany(static match => InCode(match.Groups["code"].Value));

    /// <summary>The capitalised words of C# code, without comments, strings, and members that are read or set.</summary>
    public static IEnumerable<string> InCode(string code) =>
        WordOfCode().Matches(code).Select(static match => match.Groups["name"].Value).Where(static name => name.Length > 0);

    private static IEnumerable<string> FilesIn(string folder) =>
        Directory
            .EnumerateDirectories(folder)
            .Where(static path => !s_skipped.Contains(Path.GetFileName(path)))
            .SelectMany(FilesIn)
            .Concat(Directory.EnumerateFiles(folder));

    [GeneratedRegex(@"```csharp(?<code>.*?)```|```.*?```|`(?<code>[^`\n]+)`", RegexOptions.Singleline, 60_000)]
    private static partial Regex CodeOfPage();

    [GeneratedRegex("""//.*|"[^"\n]*"|(?<![.\w])(?<name>[A-Z]\w+)\b(?! = )""", RegexOptions.None, 60_000)]
    private static partial Regex WordOfCode();
}
