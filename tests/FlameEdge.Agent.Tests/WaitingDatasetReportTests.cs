using FlameEdge.Agent.Serving;
using FlameEdge.Control.Fleet;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Agent.Tests;

/// <summary>The birth is posted again for each change that turns a line of <c>doctor</c>.</summary>
public sealed class WaitingDatasetReportTests
{
    private static readonly TelemetryFigures s_waiting = new()
    {
        Messages = 200,
        Windows = 0,
        Rows = new Dictionary<string, int>(StringComparer.Ordinal),
        Dropped = new Dictionary<string, long>(StringComparer.Ordinal),
        DroppedPercent = 0,
        Waiting = "the first window has 200 of 1000 samples",
    };

    [Fact]
    public void A_little_more_of_the_same_is_not_posted() =>
        Assert.False(IsPosted(s_waiting with { Messages = 210, DroppedPercent = 4, Waiting = "the first window has 210 of 1000 samples" }));

    [Fact]
    public void Progress_the_first_window_and_losses_of_more_than_half_are_posted() =>
        Assert.All(
            [
                s_waiting with
                {
                    Messages = 300,
                },
                s_waiting with
                {
                    Waiting = null,
                },
                s_waiting with
                {
                    Windows = 1,
                },
                s_waiting with
                {
                    DroppedPercent = 51,
                },
            ],
            static figures => Assert.True(IsPosted(figures))
        );

    private static bool IsPosted(TelemetryFigures figures)
    {
        var reporter = new TelemetryReporter(new FakeTimeProvider());
        reporter.Announce(new Dictionary<string, TelemetryFigures>(StringComparer.Ordinal) { ["press"] = s_waiting });
        return reporter.Update(new Dictionary<string, TelemetryFigures>(StringComparer.Ordinal) { ["press"] = figures });
    }
}
