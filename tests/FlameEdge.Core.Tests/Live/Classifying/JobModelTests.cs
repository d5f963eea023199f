using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Control.Content;
using FlameEdge.Live;
using FlameEdge.Live.Settings;

namespace FlameEdge.Tests.Live.Classifying;

/// <summary>
/// A monitor that uses the model of a job: which one is at work, from the first to the third, through trials and restarts.
/// </summary>
public class JobModelTests
{
    private static readonly byte[] s_first = LimitModel.File(5, "healthy", "bearing");
    private static readonly byte[] s_second = LimitModel.File(5.5f, "healthy", "bearing");
    private static readonly byte[] s_third = LimitModel.File(6, "healthy", "bearing");
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);
    private readonly PlayedRun _run = Played("machines");
    private int _turns;

    [Fact]
    public async Task The_first_model_is_used_when_it_is_there()
    {
        await PlayAsync(s_minute);
        Assert.Contains("no model of 'machines' yet", Told().Waiting, StringComparison.Ordinal);
        Assert.Null(Told().Refused);
        Assert.Empty(_run.Log);

        await OfferAsync(s_first);
        await PlayAsync(2 * s_minute);
        Assert.Equal((NameOf(s_first), null, null, null), (Told().Model, Told().Previous, Told().Refused, Told().Waiting));
        Assert.Contains("\"class\":\"", _run.Board.Retained[("press-1", LiveKind.State)], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_model_of_one_class_is_replaced_without_a_trial_also_after_a_restart()
    {
        await OfferAsync(LimitModel.File(5, "healthy"));
        await PlayAsync(s_minute);
        await _run.RestartAsync();
        await OfferAsync(s_first);
        await PlayAsync(2 * s_minute);
        Assert.Equal((NameOf(s_first), null), (Told().Model, Told().Trial));

        await OfferAsync(s_second);
        await PlayAsync(2 * s_minute);
        Assert.Equal((NameOf(s_first), NameOf(s_second)), (Told().Model, Told().Trial?.Model));
    }

    [Fact]
    [Trait("group", "all")]
    public async Task A_later_model_takes_over_after_a_day_through_a_restart()
    {
        await OfferAsync(s_first);
        await PlayAsync(TimeSpan.FromHours(1));
        await OfferAsync(s_second);
        await PlayAsync(TimeSpan.FromHours(12));
        Assert.Equal((NameOf(s_first), NameOf(s_second)), (Told().Model, Told().Trial?.Model));

        await _run.RestartAsync();
        await PlayAsync(TimeSpan.FromHours(11));
        Assert.Equal(NameOf(s_first), Told().Model);
        await PlayAsync(TimeSpan.FromHours(2));
        Assert.Equal((NameOf(s_second), NameOf(s_first), null), (Told().Model, Told().Previous, Told().Trial));
    }

    [Theory]
    [InlineData(30, "healthy bearing", "gives another class")]
    [InlineData(5, "bearing healthy", "gives another class")]
    [InlineData(5, "healthy", "does not know the class 'bearing'")]
    [InlineData(float.NaN, "healthy bearing", "has no answer")]
    [InlineData(5, "", "takes other values")]
    [Trait("group", "all")]
    public async Task A_spoiled_model_never_takes_over(float limit, string classes, string why)
    {
        var spoiled = LimitModel.File(limit, classes.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        await OfferAsync(s_first);
        await PlayAsync(TimeSpan.FromHours(1));
        await OfferAsync(spoiled);
        await PlayAsync(TimeSpan.FromHours(25));
        Assert.Equal(NameOf(s_first), Told().Model);
        Assert.Contains(why, Told().Refused, StringComparison.Ordinal);

        await _run.RestartAsync();
        await OfferAsync(spoiled);
        await PlayAsync(TimeSpan.FromHours(25));
        Assert.Equal((NameOf(s_first), null), (Told().Model, Told().Trial));
    }

    [Fact]
    [Trait("group", "all")]
    public async Task The_model_before_comes_back_at_once_and_the_one_that_was_left_stays_away()
    {
        await OfferAsync(s_first);
        await PlayAsync(TimeSpan.FromHours(1));
        await OfferAsync(s_second);
        await PlayAsync(TimeSpan.FromHours(25));
        Assert.Equal(NameOf(s_second), Told().Model);

        _run.Models.Withdrawn = [ContentExchange.HashOf(s_second)[..8]];
        await OfferAsync(s_first);
        await PlayAsync(s_minute);
        Assert.Equal(NameOf(s_first), Told().Model);
        await OfferAsync(s_second);
        await PlayAsync(TimeSpan.FromHours(25));
        Assert.Equal((NameOf(s_first), null), (Told().Model, Told().Trial));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(25)]
    [Trait("group", "all")]
    public async Task A_restored_controller_bans_no_model(int hoursOfSecond)
    {
        _run.Models.Withdrawn = [];
        await OfferAsync(s_first);
        await PlayAsync(TimeSpan.FromHours(1));
        await OfferAsync(s_second);
        await PlayAsync(TimeSpan.FromHours(hoursOfSecond));
        var used = Told().Model;

        await OfferAsync(s_first);
        await PlayAsync(TimeSpan.FromHours(1));
        Assert.Equal(used, Told().Model);

        await OfferAsync(s_second);
        await PlayAsync(TimeSpan.FromHours(25));
        Assert.Equal(NameOf(s_second), Told().Model);
    }

    [Fact]
    public async Task A_monitor_that_was_removed_returns_with_its_model_although_no_controller_offers_it()
    {
        await OfferAsync(s_first);
        await PlayAsync(s_minute);
        _run.Models.Offer(new Dictionary<string, string>());
        _run.Models.Use([]);

        await _run.RestartAsync();
        await PlayAsync(s_minute);

        Assert.Equal((NameOf(s_first), null), (Told().Model, Told().Waiting));
    }

    [Fact]
    public async Task A_disk_that_fails_for_a_moment_spares_no_model_its_trial()
    {
        await using var disk = new UnreadableStore();
        var watched = new PlayedRun(
            new MonitorSettings
            {
                Dataset = "presses",
                SilentAfter = "never",
                Model = "machines",
            },
            state: disk,
            open: LimitModel.Open
        );
        await OfferAsync(watched, s_first);
        await PlayAsync(watched, s_minute);
        await watched.RestartAsync();
        await OfferAsync(watched, s_second);

        disk.IsUnreadable = true;
        await PlayAsync(watched, 2 * s_minute);
        disk.IsUnreadable = false;
        await PlayAsync(watched, 2 * s_minute);

        Assert.Equal((NameOf(s_first), NameOf(s_second)), (Told(watched).Model, Told(watched).Trial?.Model));
    }

    [Fact]
    public async Task A_version_that_is_named_stays_whatever_comes()
    {
        var pinned = Played(NameOf(s_first));
        await pinned.Models.KeepAsync(s_first, CancellationToken.None);
        pinned.Models.Offer(new Dictionary<string, string>(StringComparer.Ordinal) { ["machines"] = ContentExchange.HashOf(s_second) });
        await pinned.PlayAsync(2 * s_minute, s_minute, ("press-1", static () => [7, 0]));
        Assert.Contains(NameOf(s_first), pinned.Board.Retained[(string.Empty, LiveKind.Model)], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task After_two_reverts_a_model_that_the_monitor_never_had_or_has_refused_is_used_at_once(bool wasRefused)
    {
        string[] refused = wasRefused ? [ContentExchange.HashOf(s_first)] : [];
        await _run.Models.RememberAsync("presses", new() { Model = "machines", Left = refused }, CancellationToken.None);
        await _run.RestartAsync();
        await UseAndTryAsync(s_second, s_third);
        await _run.RestartAsync();

        Withdraw(_run, s_third, s_second);
        await OfferAsync(s_first);
        await PlayAsync(s_minute);

        Assert.Equal((NameOf(s_first), null, null), (Told().Model, Told().Previous, Told().Trial));
    }

    [Fact]
    public async Task A_withdrawn_model_goes_although_no_other_has_arrived_and_has_a_trial_when_it_is_rolled_out_again()
    {
        await OfferAsync(s_second);
        await PlayAsync(2 * s_minute);

        Withdraw(_run, s_second);
        _run.Models.Offer(new Dictionary<string, string>(StringComparer.Ordinal) { ["machines"] = ContentExchange.HashOf(s_first) });
        await PlayAsync(2 * s_minute);
        Assert.Contains($"{NameOf(s_second)} was withdrawn", Told().Waiting, StringComparison.Ordinal);
        Assert.DoesNotContain("\"class\":\"", _run.Board.Retained[("press-1", LiveKind.State)], StringComparison.Ordinal);

        Withdraw(_run);
        await UseAndTryAsync(s_first, s_second);
    }

    [Fact]
    public async Task The_trial_of_a_withdrawn_model_ends_also_if_a_third_one_is_offered()
    {
        await UseAndTryAsync(s_first, s_third);

        Withdraw(_run, s_third);
        await OfferAsync(s_second);
        await PlayAsync(s_minute);

        Assert.Equal((NameOf(s_first), NameOf(s_second)), (Told().Model, Told().Trial?.Model));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_withdrawn_file_stays_if_its_version_is_named_or_another_job_has_withdrawn_it(bool isNamed)
    {
        var name = isNamed ? NameOf(s_first) : "machines";
        var run = Played(name);
        await run.Models.KeepAsync(s_first, CancellationToken.None);
        Withdraw(run, s_first);
        run.Models.Offer(
            new Dictionary<string, string>(StringComparer.Ordinal)
            {
                [name] = ContentExchange.HashOf(s_first),
                [isNamed ? "machines" : "other"] = ContentExchange.HashOf(s_second),
            }
        );

        await PlayAsync(run, 2 * s_minute);

        Assert.Equal((NameOf(s_first), 2), (Told(run).Model, Told(run).Classes?.Count));
    }

    [Fact]
    public async Task The_report_has_the_refusal_of_the_controller_while_it_lasts()
    {
        _run.Models.Refusals = new Dictionary<string, string>(StringComparer.Ordinal) { ["machines"] = "it is in no group" };
        await PlayAsync(s_minute);
        Assert.Equal(("it is in no group", null), (Told().Refused, Told().Waiting));

        _run.Models.Refusals = null;
        await PlayAsync(s_minute);
        Assert.Null(Told().Refused);
    }

    [Fact]
    public async Task A_monitor_without_a_model_begins_with_the_current_version_and_tries_the_offered_one()
    {
        _run.Models.Use(["machines"]);
        PutOnTrial(s_first);
        await OfferAsync(s_second);
        await PlayAsync(s_minute);
        Assert.Equal("machines", Told().Model);
        Assert.Equal([("machines", ContentExchange.HashOf(s_first))], await _run.Models.MissingAsync(CancellationToken.None));

        await _run.Models.KeepAsync(s_first, CancellationToken.None);
        await PlayAsync(2 * s_minute);
        Assert.Equal((NameOf(s_first), NameOf(s_second), 0), (Told().Model, Told().Trial?.Model, Told().Verdicts?.Count));
    }

    [Theory]
    [InlineData(5.5f, true)]
    [InlineData(30, false)]
    [Trait("group", "all")]
    public async Task A_trial_goes_on_until_there_are_windows_and_its_verdict_outlasts_a_restart(float limit, bool accepts)
    {
        var tried = LimitModel.File(limit, "healthy", "bearing");
        await WaitWithoutWindowsAsync(tried);

        await PlayAsync(TimeSpan.FromHours(2));
        await _run.RestartAsync();
        await OfferAsync(tried);
        await PlayAsync(s_minute);

        var verdict = Assert.Single(Told().Verdicts ?? []);
        Assert.Equal((NameOf(tried), accepts, true), (verdict.Model, verdict.Accepts, verdict.Windows > 0));
        Assert.Equal(accepts, Told().Refused?.Contains(NameOf(tried), StringComparison.Ordinal) != true);
    }

    [Fact]
    [Trait("group", "all")]
    public async Task A_monitor_without_windows_follows_the_decision_of_the_fleet_and_casts_no_vote()
    {
        await WaitWithoutWindowsAsync(s_second);

        _run.Models.CurrentOfTrials = null;
        await _run.PlayAsync(2 * s_minute, s_minute);

        Assert.Equal((NameOf(s_second), 0), (Told().Model, Told().Verdicts?.Count));
    }

    private async Task WaitWithoutWindowsAsync(byte[] tried)
    {
        await OfferAsync(s_first);
        await _run.PlayAsync(s_minute, s_minute);
        PutOnTrial(s_first);
        await OfferAsync(tried);
        await _run.PlayAsync(TimeSpan.FromHours(25), s_minute);
        Assert.Equal((NameOf(s_first), NameOf(tried)), (Told().Model, Told().Trial?.Model));
        Assert.NotNull(Told().Trial?.Waiting);
    }

    private void PutOnTrial(byte[] current) =>
        _run.Models.CurrentOfTrials = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["machines"] = ContentExchange.HashOf(current),
        };

    private static void Withdraw(PlayedRun watched, params byte[][] files) =>
        watched.Models.Withdrawn = [.. files.Select(static file => ContentExchange.HashOf(file)[..8])];

    private async Task UseAndTryAsync(byte[] used, byte[] tried)
    {
        await OfferAsync(used);
        await PlayAsync(s_minute);
        await OfferAsync(tried);
        await PlayAsync(s_minute);
        Assert.Equal((NameOf(used), NameOf(tried)), (Told().Model, Told().Trial?.Model));
    }

    private static PlayedRun Played(string model) =>
        new(
            new MonitorSettings
            {
                Dataset = "presses",
                SilentAfter = "never",
                Model = model,

                // The windows show the fault by turns, so an alarm for it would leave none to compare.
                Alarm = { Classes = [] },
            },
            open: LimitModel.Open
        );

    private static string NameOf(byte[] file) => $"machines@{ContentExchange.HashOf(file)[..8]}";

    private static async Task OfferAsync(PlayedRun watched, byte[] file)
    {
        watched.Models.Offer(new Dictionary<string, string>(StringComparer.Ordinal) { ["machines"] = ContentExchange.HashOf(file) });
        await watched.Models.KeepAsync(file, CancellationToken.None);
    }

    private static LiveModel Told(PlayedRun watched) =>
        JsonSerializer.Deserialize(watched.Board.Retained[(string.Empty, LiveKind.Model)], LiveJson.Default.LiveModel)!;

    private Task OfferAsync(byte[] file) => OfferAsync(_run, file);

    private Task PlayAsync(TimeSpan length) => PlayAsync(_run, length);

    // Healthy and faulty by turns.
    private Task PlayAsync(PlayedRun watched, TimeSpan length) =>
        watched.PlayAsync(length, s_minute, ("press-1", () => [++_turns % 2 == 0 ? 3 : 7, 0]));

    private LiveModel Told() => Told(_run);
}
