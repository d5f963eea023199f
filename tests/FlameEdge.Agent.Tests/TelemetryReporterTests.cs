using FlameEdge.Agent.Serving;
using FlameEdge.Control.Fleet;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Agent.Tests;

/// <summary>When an agent reports what it collects.</summary>
public sealed class TelemetryReporterTests
{
    private readonly FakeTimeProvider _time = new();

    [Fact]
    public void Metrics_have_the_figures_once_a_minute_at_most_and_the_first_soon()
    {
        var reporter = new TelemetryReporter(_time);
        reporter.Announce(Of(messages: 0));
        Assert.Null(reporter.TakeDue());

        reporter.Update(Of(messages: 5));
        Assert.Null(reporter.TakeDue()); // Perhaps the middle of a burst.
        reporter.Update(Of(messages: 20));
        Assert.Equal(20, reporter.TakeDue()!["press"].Messages);

        reporter.Update(Of(messages: 30));
        _time.Advance(TimeSpan.FromSeconds(59));
        Assert.Null(reporter.TakeDue());
        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(30, reporter.TakeDue()!["press"].Messages);
    }

    [Fact]
    public void A_monitor_that_goes_blind_is_posted_at_once_and_its_recovery_a_minute_later()
    {
        var reporter = new TelemetryReporter(_time);
        reporter.Update(Of(messages: 5));
        Assert.True(reporter.Update(Of(messages: 5)));

        Assert.True(reporter.Update(Of(messages: 5).ToDictionary(static one => one.Key, static one => one.Value with { Blind = "a" })));

        Assert.False(reporter.Update(Of(messages: 5)));
        _time.Advance(TimeSpan.FromMinutes(1));
        Assert.True(reporter.Update(Of(messages: 5)));
    }

    [Fact]
    public void A_fault_is_posted_also_if_no_message_has_come()
    {
        var reporter = new TelemetryReporter(_time);
        reporter.Announce(Of(messages: 0));
        var failed = Of(messages: 0).ToDictionary(static one => one.Key, static one => one.Value with { Fault = "not collected" });

        reporter.Update(failed);

        Assert.True(reporter.Update(failed));
        Assert.Equal("not collected", reporter.Announced["press"].Fault);
    }

    [Fact]
    public void Sensors_that_are_silent_are_reported_after_a_minute()
    {
        var reporter = new TelemetryReporter(_time);
        reporter.Announce(Of(messages: 0));
        _time.Advance(TimeSpan.FromMinutes(1));

        Assert.Equal(0, reporter.TakeDue()!["press"].Messages);
    }

    [Fact]
    public void The_birth_is_posted_where_a_tenth_has_changed_and_once_a_minute_at_most()
    {
        var reporter = new TelemetryReporter(_time);
        reporter.Announce(Of(messages: 0));
        Assert.False(reporter.Update(Of(messages: 1, rows: 100)));
        Assert.True(reporter.Update(Of(messages: 2, rows: 100)));
        Assert.False(reporter.Update(Of(messages: 3, rows: 200)));
        _time.Advance(TimeSpan.FromMinutes(1));
        Assert.True(reporter.Update(Of(messages: 3, rows: 200)));
        _time.Advance(TimeSpan.FromMinutes(1));
        Assert.False(reporter.Update(Of(messages: 9, rows: 220)));
        Assert.True(reporter.Update(Of(messages: 9, rows: 220, dropped: 1)));
        Assert.Equal(1, reporter.Announced["press"].Dropped["malformed x"]);
    }

    [Fact]
    public void Messages_stay_up_to_date_while_the_rows_stand_still()
    {
        var reporter = new TelemetryReporter(_time);
        reporter.Announce(Of(messages: 600, rows: 116));

        Assert.False(reporter.Update(Of(messages: 650, rows: 116)));
        Assert.True(reporter.Update(Of(messages: 720, rows: 116)));
    }

    private static Dictionary<string, TelemetryFigures> Of(long messages, int rows = 0, long dropped = 0) =>
        new(StringComparer.Ordinal)
        {
            ["press"] = new()
            {
                Messages = messages,
                Rows = new Dictionary<string, int>(StringComparer.Ordinal) { ["good"] = rows },
                Dropped =
                    dropped == 0
                        ? new Dictionary<string, long>(StringComparer.Ordinal)
                        : new(StringComparer.Ordinal) { ["malformed x"] = dropped },
            },
        };
}
