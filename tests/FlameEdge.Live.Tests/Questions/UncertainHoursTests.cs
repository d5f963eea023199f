using FlameEdge.Live.Questions;

namespace FlameEdge.Tests.Live.Questions;

/// <summary>Which windows are worth a question.</summary>
public sealed class UncertainHoursTests
{
    [Fact]
    public void Any_number_of_questions_a_day_has_a_level_and_more_questions_a_higher_one()
    {
        var levels = Enumerable
            .Range(1, 24)
            .Select(perDay =>
            {
                var hours = new UncertainHours(perDay);
                for (var hour = 0; hour < 48; hour++)
                {
                    hours.Note(0.5 + (hour % 24 * 0.01), new DateTimeOffset(2026, 3, 2, 0, 0, 0, TimeSpan.Zero).AddHours(hour));
                }

                return hours.Level;
            })
            .ToList();

        Assert.Equal(levels.Order(), levels);
        Assert.Equal((0.51, 0.73), (levels[0], levels[^1]));
    }
}
