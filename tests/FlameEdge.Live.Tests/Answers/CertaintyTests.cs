using FlameEdge.Live.Answers;

namespace FlameEdge.Tests.Live.Answers;

/// <summary>How sure a model must be follows from its answers on rows that it never learned.</summary>
public sealed class CertaintyTests
{
    [Theory]
    [InlineData("", 0.5)]
    [InlineData("0.9- 0.8- 0.7-", 0.5)] // Too few to tell.
    [InlineData("0.9+ 0.9+ 0.9+ 0.9+ 0.8+ 0.8+ 0.6- 0.6- 0.6- 0.5-", 0.7)]
    [InlineData("0.9+ 0.9+ 0.9+ 0.9+ 0.9+ 0.9+ 0.9+ 0.9+ 0.9+ 0.95-", 0.5)] // One mistake silences no model.
    [InlineData("0.4+ 0.4+ 0.4+ 0.4+ 0.4+ 0.4+ 0.4+ 0.4+ 0.2- 0.2-", 0.3)]
    [InlineData("0.8- 0.8- 0.8- 0.8- 0.8- 0.8- 0.8- 0.8- 0.8- 0.8-", 0.9)]
    public void The_limit_parts_right_answers_from_wrong_ones(string answers, double limit) =>
        Assert.Equal(
            limit,
            Certainty.Of([
                .. answers
                    .Split(' ', StringSplitOptions.RemoveEmptyEntries)
                    .Select(static answer =>
                        (answer[^1] == '+', double.Parse(answer[..^1], System.Globalization.CultureInfo.InvariantCulture))
                    ),
            ]),
            1e-9
        );
}
