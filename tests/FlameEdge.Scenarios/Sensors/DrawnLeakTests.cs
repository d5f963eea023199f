using System.Globalization;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Scenarios.Sensors;

/// <summary>Drawn histories of cuts, restarts and kills at mosquitto, while sensors send numbered leaks. Some match two filters.</summary>
[Trait("group", "all")]
public sealed class DrawnLeakTests(ITestOutputHelper output)
{
    // In the long form, every tenth step is a cut that is timed.
    private const int StepsApart = 10;
    private static readonly TimeSpan s_timedCut = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_longestDelay = TimeSpan.FromSeconds(3);

    private enum Step
    {
        Cut,
        SilentCut,
        Restart,
        Kill,
        KillInCut,
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public Task Each_leak_reaches_the_journal_once_and_the_webhook() =>
        SideBySide.PlayAsync(("seed 1", static () => PlayEachStepAsync(1, "5")), ("seed 2", static () => PlayEachStepAsync(2, "3.1.1")));

    [Fact(Explicit = true)]
    [Trait("long", "leak-kills")]
    public async Task No_leak_is_lost_or_late_in_a_long_history()
    {
        var (leaks, steps) = (NumberIn("FLAMEEDGE_LEAKS"), NumberIn("FLAMEEDGE_LEAK_FAULTS"));
        var random = new Random(NumberIn("FLAMEEDGE_SEED"));
        await using var broker = await Mosquitto.StartAsync();
        await using var site = await SensorSite.StartAsync(broker.Port, "auto");
        List<TimeSpan> delays = [];

        for (var step = 1; step <= steps; step++)
        {
            if (step % StepsApart == 1)
            {
                delays.Add(await TimeCutAsync(site));
            }
            else
            {
                var due = Math.Max(0, (leaks * step / steps) - site.Leaks);
                await PlayAsync(site, random.GetItems(Enum.GetValues<Step>(), 1)[0], due, random);
            }
        }

        await site.RequireEachLeakOnceAsync();
        await site.RequireEachReadingOnceAsync();
        var seconds = string.Join(", ", delays.Order().Select(static delay => $"{delay.TotalSeconds:0.0}"));
        output.WriteLine($"{site.Leaks} leaks in {steps} cuts and kills: each is in the journal once, and has reached the webhook.");
        output.WriteLine($"Seconds from the line's return to the alarm, after cuts of 2 s: {seconds}");
        Assert.InRange(delays.Max(), TimeSpan.Zero, s_longestDelay);
    }

    private static int NumberIn(string variable) =>
        int.Parse(Environment.GetEnvironmentVariable(variable) ?? string.Empty, CultureInfo.InvariantCulture);

    private static async Task PlayEachStepAsync(int seed, string protocol)
    {
        await using var broker = await Mosquitto.StartAsync();
        await using var site = await SensorSite.StartAsync(broker.Port, protocol);
        var random = new Random(seed);
        var steps = Enum.GetValues<Step>();
        random.Shuffle(steps);

        foreach (var step in steps)
        {
            await PlayAsync(site, step, leaks: 2, random);
        }

        await site.RequireEachLeakOnceAsync();
        await site.RequireEachReadingOnceAsync();
    }

    // Some leaks come just before the fault, so that it meets them on the line or in the agent. The others come during it.
    private static async Task PlayAsync(SensorSite site, Step step, int leaks, Random random)
    {
        var early = random.Next(leaks + 1);
        if (step == Step.SilentCut)
        {
            site.Stall();
        }

        await LeakAsync(site, early, random);
        await Task.Delay(TimeSpan.FromMilliseconds(random.Next(2) * random.Next(200)), TimeProvider.System, Token);
        if (step is Step.Cut or Step.SilentCut or Step.KillInCut)
        {
            site.Cut();
        }

        var stops = step is Step.Restart or Step.Kill or Step.KillInCut;
        await (stops ? site.StopAgentAsync(step == Step.Restart ? "TERM" : "KILL") : Task.CompletedTask);
        await LeakAsync(site, leaks - early, random);
        site.Mend();
        await (stops ? site.StartAgentAsync() : Task.CompletedTask);
        await site.UntilNotifiedAsync();
        await site.UntilReadingAsync();
    }

    private static async Task LeakAsync(SensorSite site, int count, Random random)
    {
        for (var sent = 0; sent < count; sent++)
        {
            await site.LeakAsync(isOver: random.Next(4) == 0, isInCellar: random.Next(8) == 0);
        }
    }

    // A webhook gets one message a second, so this cut has one leak, and no earlier message waits.
    private static async Task<TimeSpan> TimeCutAsync(SensorSite site)
    {
        await site.UntilNotifiedAsync(ofEnds: true);

        // An agent waits longer after connections that have ended at once, several times in a row.
        await Task.Delay(s_longestDelay, TimeProvider.System, Token);
        site.Cut();
        await Task.WhenAll(site.LeakAsync(), Task.Delay(s_timedCut, TimeProvider.System, Token));
        site.Mend();
        var mended = TimeProvider.System.GetTimestamp();
        await site.UntilNotifiedAsync();
        var delay = TimeProvider.System.GetElapsedTime(mended);
        await site.UntilReadingAsync();
        return delay;
    }
}
