using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Tests.Live;
using static FlameEdge.Tests.Collaborative.Relative.Compressor;

namespace FlameEdge.Tests.Collaborative.Relative;

/// <summary>How soon a young site's monitor names a fault, with a neighbour's help and without. All settings are defaults.</summary>
[Trait("group", "all")]
public sealed class AlarmDelayTests
{
    private const int Seeds = 10;
    private const int HealthyWindows = 60;
    private const int FaultyWindows = 60;
    private const int Never = int.MaxValue;
    private static readonly TimeSpan s_window = TimeSpan.FromSeconds(2);

    /// <param name="labelled">People label the fault after so many of its windows; 0 for never.</param>
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(16)]
    public async Task With_help_the_alarm_is_never_later_than_alone(int labelled)
    {
        for (var seed = 1; seed <= Seeds; seed++)
        {
            var helped = await WindowsUntilAlarmAsync(seed, labelled, string.Empty);
            var alone = await WindowsUntilAlarmAsync(seed, labelled, """, "collaborates": false""");

            TestContext.Current.TestOutputHelper?.WriteLine($"seed {seed}: {helped} windows with help, {alone} alone");
            Assert.True(helped <= alone, $"seed {seed}: {helped} windows with help, {alone} alone");
            Assert.InRange(helped, 16, 18); // A borrowed fault counts from its third window on, and an alarm waits for 30 s.
            Assert.Equal(labelled == 0, alone == Never);
        }
    }

    [Fact]
    public async Task A_borrowed_fault_that_begins_just_after_a_kill_of_a_young_site_raises_its_alarm()
    {
        var played = NewRun();
        var site = new TestSite(1, string.Empty, played.Time);
        var helper = TestSite.Knowing(Seeds + 2, 60);
        played.Learner = site.Rows;
        for (var window = 1 - HealthyWindows; window <= FaultyWindows; window++)
        {
            await (window == -5 ? played.RestartAsync() : Task.CompletedTask);
            var values = site.Machine.Window(window > 0 ? Leak : Healthy);
            site.Rows.See(TestSite.Device, values);
            await played.PlayAsync(s_window, s_window, (TestSite.Device, () => values));
            site.Borrow(helper);
        }

        Assert.True(HasAlarm(played));
    }

    // The seed chooses the levels and the noise of both machines, and the random numbers of both sites.
    private static async Task<int> WindowsUntilAlarmAsync(int seed, int labelled, string settings)
    {
        var played = NewRun();
        var site = new TestSite(seed, settings, played.Time);
        var helper = TestSite.Knowing(Seeds + (2 * seed), 60);
        played.Learner = site.Rows;
        var began = played.Time.GetUtcNow();
        for (var window = 1 - HealthyWindows; window <= FaultyWindows; window++)
        {
            var values = site.Machine.Window(window > 0 ? Leak : Healthy);
            site.Rows.See(TestSite.Device, values);
            await played.PlayAsync(s_window, s_window, (TestSite.Device, () => values));
            if (HasAlarm(played))
            {
                return window;
            }

            if (window == 0 || (window == labelled && labelled > 0))
            {
                var now = played.Time.GetUtcNow();
                await LabelAsync(played, site, window == 0 ? "ok" : "leak", began);
                began = now + (s_window / 2);
            }

            site.Borrow(helper);
        }

        return Never;
    }

    private static PlayedRun NewRun() =>
        new(
            new() { Dataset = "plant", Model = "plant" },
            new()
            {
                Name = "plant",
                Fields = [.. Fields],
                Features = ["mean"],
                DeviceLevel = 1,
                Classes = [.. TestSite.Classes],
            }
        );

    private static bool HasAlarm(PlayedRun played) =>
        played.Board.Retained.TryGetValue((TestSite.Device, LiveKind.Alarm), out var json)
        && JsonSerializer.Deserialize(json, LiveJson.Default.LiveAlarm) is { Kind: "class" } alarm
        && alarm.Text.Contains("leak", StringComparison.Ordinal);

    private static async Task LabelAsync(PlayedRun played, TestSite site, string name, DateTimeOffset from)
    {
        Assert.Null(played.Monitor.Requests.Answer(TestSite.Device, $$"""{"from":"{{from:O}}","class":"{{name}}"}"""));
        await played.PlayAsync(TimeSpan.FromMilliseconds(1), TimeSpan.FromMilliseconds(1));
        site.Rows.Learn(await new AnswerRows(played.State, "plant", played.Monitor.Terms.Form).AllAsync(CancellationToken.None));
        site.Work();
    }
}
