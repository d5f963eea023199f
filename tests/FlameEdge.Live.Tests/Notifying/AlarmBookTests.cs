using FlameEdge.Live;
using FlameEdge.Live.Notifying;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Notifying;

/// <summary>Which changes of alarms become messages, and when.</summary>
public sealed class AlarmBookTests : IDisposable
{
    private static readonly DateTimeOffset s_start = new(2026, 3, 2, 8, 0, 0, TimeSpan.Zero);
    private static readonly AlarmSource s_all = NotifyBench.Source("all") with { IsShared = true };
    private readonly TestLog _log = new();
    private readonly AlarmBook _book;

    public AlarmBookTests() => _book = new(new(_log.CreateLogger("notify")));

    public void Dispose() => _log.Dispose();

    [Theory]
    [InlineData("unusual")]
    [InlineData("class")]
    [InlineData("silent")]
    public void A_device_sends_one_pair_in_ten_minutes_and_the_next_message_counts_the_others(string kind)
    {
        List<string> messages = [];
        for (var minute = 0; minute <= 10; minute += 2)
        {
            messages.Add(Take(minute, Alarm(kind, minute)));
            messages.Add(Take(minute + 1, null));
        }

        Assert.Equal([$"began {kind}", $"ended {kind}", $"began {kind} +4", $"ended {kind}"], messages.Where(static one => one.Length > 0));
        Assert.Equal(4, _log.Lines.Count(static line => line.Contains("gets no notification", StringComparison.Ordinal)));
    }

    [Fact]
    public void An_alarm_that_was_held_back_is_reported_when_the_ten_minutes_are_over()
    {
        Take(0, Alarm("unusual", 0));
        Take(1, null);

        Assert.Empty(Take(3, Alarm("silent", 3)));
        Assert.Equal(TimeSpan.FromMinutes(7), _book.DueIn(At(3)));
        Assert.Equal((string.Empty, "began silent", string.Empty), (Due(9.9), Due(10), Due(30)));
    }

    [Fact]
    public void The_limit_of_one_device_does_not_hold_back_another()
    {
        Take(0, Alarm("unusual", 0));

        Assert.Equal("began unusual", Change(1, new AlarmChange(NotifyBench.Source("cnc-2"), Alarm("unusual", 1))));
    }

    [Theory]
    [InlineData("unusual")]
    [InlineData("silent")]
    public void A_class_gets_through_at_once_after_another_kind_but_not_twice(string kind)
    {
        Take(0, Alarm(kind, 0));

        Assert.Equal("changed class", Take(1, Alarm("class", 1)));
        Assert.Empty(Take(2, Alarm(kind, 2)));
        Assert.Empty(Take(3, Alarm("class", 3)));
        Assert.Equal((string.Empty, "changed class +1"), (Due(10.9), Due(11)));
    }

    [Theory]
    [InlineData("silent", "changed silent")]
    [InlineData("unusual", "")]
    public void A_renewal_is_news_within_the_limit_unless_it_is_a_further_check_and_another_text_is_none(string kind, string expected)
    {
        var alarm = Alarm(kind, 0);
        Take(0, alarm);

        Assert.Empty(Take(5, alarm with { Renewed = At(5) }));
        Assert.Equal(expected, Due(10));
        Assert.Empty(Take(40, alarm with { Renewed = At(5), Text = "cnc-1: other words", Classes = ["ok", "bearing"] }));
        Assert.Equal(expected, Take(70, alarm with { Renewed = At(70) }));
    }

    [Theory]
    [InlineData(false, "changed class")]
    [InlineData(true, "")]
    public void A_warning_that_becomes_major_is_news_unless_people_have_named_it(bool isNamed, string expected)
    {
        var alarm = Alarm("class", 0);
        Take(0, alarm with { Severity = "warning", Text = "cnc-1: looks like it" });

        Assert.Equal(expected, Take(20, alarm with { Acknowledged = isNamed ? At(19) : null }));
    }

    [Theory]
    [InlineData(2, "", "", "missed silent")]
    [InlineData(20, "changed silent", "resumed unusual", "")]
    public void An_alarm_that_goes_on_after_a_silence_is_not_a_new_one(int silentAt, string first, string second, string later)
    {
        var alarm = Alarm("unusual", 0);
        Take(0, alarm);

        Assert.Equal(first, Take(silentAt, Alarm("silent", silentAt)));
        Assert.Equal(second, Take(silentAt + 1, alarm));
        Assert.Equal(later, Due(50));
        Assert.Equal("ended unusual", Take(60, null));
    }

    [Fact]
    public void Devices_that_keep_their_alarm_after_that_of_all_are_reported_a_minute_later()
    {
        var first = NotifyBench.Source("cnc-1");
        var second = NotifyBench.Source("cnc-2");
        Take(0, Alarm("silent", 0));
        var silent = Alarm("silent", 0);
        Assert.Equal("began silent", Change(0.1, new(s_all, silent), new(first, null) { IsCovered = true }));

        Assert.Equal("ended silent", Change(20, new(s_all, null), new(first, silent), new(second, silent)));
        Assert.Empty(Take(20.5, null));

        var message = Assert.Single(_book.TakeDue(At(21)));
        Assert.Equal(("cnc-2", "began", 0), (message.Source.Device, message.State, message.Skipped));
    }

    [Theory]
    [InlineData(true, "")]
    [InlineData(false, "ended silent")]
    public void After_a_restart_the_agent_has_a_minute_to_find_again_what_it_cannot_see(bool isFound, string expected)
    {
        _book.Restore(
            new()
            {
                Source = s_all,
                Present = Alarm("silent", 0),
                Reported = Alarm("silent", 0),
                ReportedAt = At(0),
            }
        );

        Assert.Empty(Change(30, new AlarmChange(s_all, null)));
        Assert.Empty(Change(30.5, new AlarmChange(s_all, isFound ? Alarm("silent", 30.5) : null)));
        Assert.Equal(expected, Due(31));
    }

    [Fact]
    public void A_clock_that_is_set_back_holds_no_alarm_for_longer()
    {
        Take(0, Alarm("silent", 0));
        Take(1, null);

        Assert.Equal("began silent", Take(-100_000, Alarm("silent", -100_000)));
    }

    [Fact]
    public void A_device_without_alarms_leaves_no_record()
    {
        Take(0, Alarm("silent", 0));
        Take(1, null);
        Due(10);

        Assert.Empty(_book.Sources);
    }

    private static DateTimeOffset At(double minute) => s_start.AddMinutes(minute);

    private static LiveAlarm Alarm(string kind, double minute) =>
        new($"cnc-1: {kind}", "major", At(minute), kind, []) { Id = kind is "class" or "unusual" ? $"a{At(minute).UtcTicks}" : null };

    private static string Shown(List<Notification> messages) =>
        string.Join(", ", messages.Select(static one => $"{one.State} {one.Alarm.Kind}{(one.Skipped > 0 ? $" +{one.Skipped}" : "")}"));

    private string Take(double minute, LiveAlarm? alarm) => Change(minute, new AlarmChange(NotifyBench.Source("cnc-1"), alarm));

    private string Change(double minute, params AlarmChange[] changes) => Shown(_book.Take(changes, At(minute)));

    private string Due(double minute) => Shown(_book.TakeDue(At(minute)));
}
