using System.Text.RegularExpressions;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Layering;

/// <summary>Tests use the clocks of the kit.</summary>
public class TestKitTests
{
    private const string Clock = @"\bclass \w+.*:\s*(\w*TimeProvider|TestClock)\b";

    [Fact]
    public void Only_the_kit_has_clocks() =>
        Assert.Empty(
            from path in SourceTree.Files(Path.Combine(SourceTree.Root, "tests"), "*.cs")
            where !path.StartsWith(Path.Combine(SourceTree.Root, "tests", "FlameEdge.Testing"), StringComparison.Ordinal)
            where File.ReadLines(path).Any(static line => Regex.IsMatch(line, Clock, RegexOptions.ExplicitCapture, SourceTree.RegexBound))
            select path
        );
}
