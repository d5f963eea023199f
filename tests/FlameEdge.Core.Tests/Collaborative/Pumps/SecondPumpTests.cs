using System.Globalization;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Collaborative.Pumps;

/// <summary>A fault that people have labelled at one pump, in the first two minutes of a gateway, raises its alarm at the other.</summary>
[Trait("group", "all")]
public sealed class SecondPumpTests(ITestOutputHelper output)
{
    private const string Fault = "clogged";
    private const double WaitedSeconds = 80;

    // An alarm waits for 30 s. Before that, a healthy window can get the fault's name, and a monitor needs up to 10 s to find its model.
    private const double EarliestSeconds = 25;
    private const double LatestSeconds = 45;

    [Theory]
    [InlineData(1)]
    [InlineData(12)] // The first pump's fault outlasts its label, and became a usual mode.
    [InlineData(14)] // The same with too few windows for a mode.
    [InlineData(22)] // The first pump has only 16 healthy windows before its fault.
    [InlineData(159)] // The label begins with a healthy window.
    [InlineData(1139)] // The specialist was unsure, because some of its rows of other changes were the fault.
    [InlineData(1169)]
    [InlineData(1265)] // The rest of the fault differs from its label by chance.
    public async Task The_alarm_comes_in_time(int seed) =>
        Assert.InRange(await SecondsUntilAlarmAsync(new(seed)), EarliestSeconds, LatestSeconds);

    [Fact(Explicit = true)]
    [Trait("long", "live-pumps")]
    public async Task The_alarm_comes_with_every_seed()
    {
        List<(int Seed, double Seconds)> runs = [];
        foreach (var seed in Enumerable.Range(Setting("FLAMEEDGE_SEED", 1), Setting("FLAMEEDGE_SEEDS", 200)))
        {
            runs.Add((seed, await SecondsUntilAlarmAsync(new(seed))));
        }

        double[] times = [.. runs.Select(static run => run.Seconds).Where(double.IsFinite).Order()];
        var late = runs.FindAll(static run => run.Seconds is < EarliestSeconds or > LatestSeconds);
        output.WriteLine($"{runs.Count - times.Length} of {runs.Count} runs have no alarm within {WaitedSeconds} s.");
        output.WriteLine($"The alarm comes after {times[times.Length / 2]:0} s in the median, and after {times[^1]:0} s at the latest.");
        late.ForEach(run => output.WriteLine($"seed {run.Seed}: {run.Seconds:0} s"));
        Assert.Empty(late);
    }

    private static int Setting(string name, int usual) =>
        Environment.GetEnvironmentVariable(name) is { } text ? int.Parse(text, CultureInfo.InvariantCulture) : usual;

    // Counts from the start of the second pump's fault. Infinite if no alarm comes.
    private static async Task<double> SecondsUntilAlarmAsync(PumpStory story)
    {
        var time = new FakeTimeProvider(new DateTimeOffset(2026, 3, 2, 8, 0, 0, TimeSpan.Zero).AddSeconds(story.Within(60)));
        var gateway = await PumpGateway.OpenAsync(time);
        var steps = StepsOf(story, gateway, time.Start);
        foreach (var (at, step) in steps.OrderBy(static step => step.At))
        {
            time.SetUtcNow(time.Start.AddSeconds(at));
            await step();
            if (gateway.AlarmOf(PumpStory.Second) is { } alarm)
            {
                Assert.StartsWith($"{PumpStory.Second}: {Fault} for ", alarm.Text, StringComparison.Ordinal);
                Assert.False(story.IsRepaired && gateway.AlarmOf(PumpStory.First) is not null, $"seed {story.Seed}: a false alarm");
                return at - story.SecondFaultAt;
            }
        }

        return double.PositiveInfinity;
    }

    private static List<(double At, Func<Task> Step)> StepsOf(PumpStory story, PumpGateway gateway, DateTimeOffset start)
    {
        var answer = $$"""{"from":"{{start.AddSeconds(story.MarkedFrom):O}}","class":"{{Fault}}","add":true,"before":"ok"}""";
        List<(double, Func<Task>)> steps = [(story.LabelAt, () => gateway.AnswerAsync(PumpStory.First, answer))];
        Repeat(story.Within(1), 1, _ => gateway.TurnMonitorAsync());
        Repeat(story.LearnAt, 1, _ => gateway.TurnSiteAsync(story.Seed));
        foreach (var pump in new[] { PumpStory.First, PumpStory.Second })
        {
            Repeat(story.WatchedFrom + story.Within(2), PumpStory.Pause, at => gateway.SendAsync(pump, story.MessageOf(pump, at)));
        }

        return steps;

        void Repeat(double first, double pause, Func<double, Task> step)
        {
            for (var due = first; due < story.SecondFaultAt + WaitedSeconds; due += pause)
            {
                var at = due + story.Within(pause / 10);
                steps.Add((at, () => step(at)));
            }
        }
    }
}
