using FlameEdge.Live.Detecting;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Detecting;

/// <summary>The manual prints the table that the checks follow.</summary>
public sealed class LearningRuleTests
{
    [Fact]
    public void Each_cell_of_the_manual_is_that_of_the_rule()
    {
        WindowFacts[] columns = [WindowFacts.KnownFault, WindowFacts.Alarm, WindowFacts.LastingAlarm, WindowFacts.Gross];
        var printed = File.ReadLines(Path.Combine(SharedData.RepositoryRoot, "docs", "detector-details.md"))
            .Select(static line => line.Split('|', StringSplitOptions.TrimEntries))
            .Where(static cells => cells is [_, _, "yes" or "no", ..]);

        Assert.Equal(
            Enum.GetValues<Lesson>().Select(lesson => columns.Select(fact => LearningRule.Allows(lesson, fact) ? "yes" : "no")),
            printed.Select(static cells => cells[2..^1].AsEnumerable())
        );
    }
}
