using FlameEdge.Channels;
using FlameEdge.Mqtt.Sessions;
using FlameEdge.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Mqtt.Tests;

/// <summary>How long a request may have waited for a line that was cut.</summary>
public sealed class LineCutTests : IDisposable
{
    private static readonly TimeSpan s_hour = TimeSpan.FromHours(1);
    private readonly TestClock _time = new();
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(5, 3605)]
    [InlineData(31, 0)]
    public void Only_requests_just_after_a_cut_may_have_waited(int secondsLater, int secondsWaited)
    {
        var cuts = new LineCuts(_time);
        cuts.TakeBridge("0"u8);
        _time.Advance(TimeSpan.FromHours(1));
        cuts.TakeBridge("0"u8);
        Assert.Equal(TimeSpan.Zero, cuts.LongestWait);

        cuts.TakeBridge("1"u8);
        _time.Advance(TimeSpan.FromSeconds(secondsLater));

        Assert.Equal(secondsWaited, cuts.LongestWait.TotalSeconds);
    }

    [Theory]
    [InlineData(2, 3662)]
    [InlineData(40, 60)]
    public void Two_cuts_are_one_if_the_line_was_back_for_only_a_moment(int secondsBack, int secondsWaited)
    {
        var cuts = new LineCuts(_time);
        cuts.End(TimeSpan.FromHours(1));
        _time.Advance(TimeSpan.FromSeconds(secondsBack + 60));

        cuts.End(TimeSpan.FromSeconds(60));

        Assert.Equal(secondsWaited, cuts.LongestWait.TotalSeconds);
    }

    [Theory]
    [InlineData(true, 2)]
    [InlineData(false, 0)]
    public void A_cut_counts_from_before_the_restarts_during_it(bool isCut, int hoursWaited)
    {
        var first = Connected();
        _time.Advance(5 * s_hour);
        if (isCut)
        {
            first.Lose();
            _time.Advance(s_hour);
            Started();
        }

        _time.Advance(s_hour);

        Assert.Equal(hoursWaited * s_hour, Connected().LongestWait);
        Assert.Equal(TimeSpan.Zero, Connected().LongestWait);
    }

    [Fact]
    public void A_cut_of_the_bridge_survives_restarts_after_which_its_sign_is_read_late()
    {
        var first = Connected();
        first.TakeBridge("0"u8);
        first.Lose();
        first.Connect();
        var last = first;
        for (var restart = 0; restart < 2; restart++)
        {
            _time.Advance(s_hour);
            last = Connected();
            _time.Advance(s_hour);
            last.TakeBridge("0"u8);
        }

        last.TakeBridge("1"u8);

        Assert.Equal(4 * s_hour, last.LongestWait);
        Assert.Equal(TimeSpan.Zero, Connected().LongestWait);
    }

    [Fact]
    public void A_later_cut_of_the_bridge_does_not_continue_the_one_before_the_start()
    {
        Connected().TakeBridge("0"u8);
        _time.Advance(5 * s_hour);
        var cuts = Connected();
        Assert.Equal(5 * s_hour, cuts.LongestWait);
        cuts.TakeBridge("1"u8);
        _time.Advance(s_hour);

        cuts.TakeBridge("0"u8);
        _time.Advance(s_hour);
        cuts.TakeBridge("1"u8);

        Assert.Equal(s_hour, cuts.LongestWait);
    }

    [Theory]
    [InlineData("")]
    [InlineData("\0\0\0")]
    [InlineData("1999-01")]
    [InlineData("9999-01-01T00:00:00.0000000+00:00")]
    public void A_damaged_file_or_a_clock_that_is_behind_gives_no_wait(string text)
    {
        File.WriteAllText(_folder["cut"], text);

        Assert.Equal(TimeSpan.Zero, Connected().LongestWait);
    }

    [Fact]
    public void A_stored_request_keeps_its_wait_and_one_of_an_earlier_version_has_none()
    {
        File.WriteAllText(_folder["1"], """{"dataset":"ovens","device":"oven-1","isAnswer":false,"payload":"cmVzdW1l"}""");
        var topic = new LiveTopic(new("bakery"), "ovens", "oven-1", LiveKind.Command);
        var stored = new StoredRequests(_folder.Path, _time, NullLogger.Instance);
        stored.Load(topic.Agent);
        stored.Add(new(topic, "pause 1h"u8.ToArray()) { LongestWait = s_hour });
        stored.Add(new(topic, "pause 2h"u8.ToArray()));
        _time.Advance(s_hour);

        var loaded = new StoredRequests(_folder.Path, _time, NullLogger.Instance).Load(topic.Agent);

        Assert.Equal([0, 2, 0], loaded.Select(static request => request.LongestWait.TotalHours));
    }

    private LineCuts Started() => new(_time, new(_folder.Path, _time));

    private LineCuts Connected()
    {
        var cuts = Started();
        cuts.End(TimeSpan.Zero);
        cuts.Connect();
        return cuts;
    }
}
