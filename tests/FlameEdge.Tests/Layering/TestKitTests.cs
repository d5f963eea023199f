using System.Text.RegularExpressions;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Layering;

/// <summary>Tests use the clocks of the kit and wait for conditions.</summary>
public class TestKitTests
{
    private const int MostRealDelays = 12;

    private const string Clock = @"\bclass \w+.*:\s*(\w*TimeProvider|TestClock)\b";
    private const string RealDelay =
        @"Thread\.Sleep\(|(Task\.Delay|PeriodicTimer)\((?!Timeout\.Infinite).*TimeProvider\.System|WaitOne\(\d";

    [Fact]
    public void Only_the_kit_has_clocks() => Assert.Empty(Find(Clock, except: "FlameEdge.Testing"));

    // Benchmarks pace their load on purpose.
    [Fact]
    public void Few_delays_are_real_and_each_has_a_reason()
    {
        var delays = Find(RealDelay, except: "FlameEdge.Benchmarks");

        Assert.True(delays.Count <= MostRealDelays, string.Join('\n', delays.Select(delay => delay.Place)));
        Assert.All(delays, delay => Assert.True(delay.HasComment, $"{delay.Place} needs a comment with its reason"));
    }

    private static List<(string Place, bool HasComment)> Find(string pattern, string except) =>
        [
            .. from path in SourceTree.Files(Path.Combine(SourceTree.Root, "tests"), "*.cs")
            let name = Path.GetRelativePath(SourceTree.Root, path)
            where !name.StartsWith(Path.Combine("tests", except), StringComparison.Ordinal)
            let lines = File.ReadAllLines(path)
            from index in Enumerable.Range(0, lines.Length)
            where Regex.IsMatch(lines[index], pattern, RegexOptions.None, SourceTree.RegexBound)
            select ($"{name}:{index + 1}", $"{lines[index - 1]}{lines[index]}".Contains("// ", StringComparison.Ordinal)),
        ];
}
