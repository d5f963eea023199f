using FlameEdge.Testing;

namespace FlameEdge.Tests.Layering;

/// <summary>Methods stay short.</summary>
public sealed class CodeLimitsTests
{
    private const int LongestMethod = 80;

    private static IEnumerable<string> Sources => SourceTree.Files(Path.Combine(SourceTree.Root, "src"), "*.cs");

    [Fact]
    public void No_method_has_more_than_80_lines() => Assert.Empty(Sources.SelectMany(path => LongMethods(path, File.ReadAllLines(path))));

    [Theory]
    [InlineData(LongestMethod, 0)]
    [InlineData(LongestMethod + 1, 1)]
    public void A_method_is_measured_from_its_name_to_its_last_brace(int length, int found)
    {
        string[] lines = ["    void Run(", "        int count)", "    {", .. Enumerable.Repeat("        Step();", length - 4), "    }"];

        Assert.Equal(found, LongMethods("test", lines).Count());
    }

    // It relies on the formatting that the analyzers enforce: a member of a type begins and ends after four spaces.
    private static IEnumerable<string> LongMethods(string path, string[] lines)
    {
        var start = 0;
        foreach (var (index, line) in lines.Index())
        {
            if (line is [' ', ' ', ' ', ' ', var first, ..] && char.IsAsciiLetter(first))
            {
                start = index;
            }
            else if (line == "    }" && index - start + 1 > LongestMethod && !IsType(lines[start]))
            {
                yield return $"{path}:{start + 1}";
            }
        }

        static bool IsType(string line) => line.Split('(')[0].Split(' ').Any(word => word is "class" or "struct" or "record");
    }
}
