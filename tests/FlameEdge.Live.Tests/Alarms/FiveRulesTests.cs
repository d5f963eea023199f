using FlameEdge.Live;
using FlameEdge.Models;
using static FlameEdge.Tests.Live.Alarms.PlayedPlant;
using Fault = FlameEdge.Tests.Live.Alarms.RandomHistory.Fault;

namespace FlameEdge.Tests.Live.Alarms;

/// <summary>The five rules of docs/live.md, over random histories.</summary>
[Trait("group", "all")]
public sealed class FiveRulesTests
{
    private const ulong Seeds = 25;

    // The rules share their histories, because playing them takes most of the time. A rule returns null for a step to which it does
    // not apply.
    private static readonly (string Name, Func<RandomHistory, LiveAlarm?, bool?> Holds)[] s_rules =
    [
        ("An all-clear comes only when the cause is really gone", static (history, before) =>
            before is null || history.State is not { Alarm: false, Ended: null }
                ? null
                : !before.Causes.SelectMany(FaultsBehind).Any(history.Received.Contains)
        ),
        ("No alarm hides another", static (history, _) =>
            history.Calm < RandomHistory.Settled || history.Faults.Count < 2
                ? null
                : history.Faults.Where(fault => IsVisible(history, fault)).Select(KindOf).All(history.Agent.Kinds().Contains)
        ),
        ("A fault that a device reports is an alarm at once and until its next value", static (history, _) =>
            history.State.Paused is null ? history.Received.Contains(Fault.Leak) == history.Agent.Kinds().Contains("state") : null
        ),
        ("Ok means that every field was checked", static (history, _) =>
            history.State is { Alarm: false, Paused: null, Unchecked: null }
                ? !history.Received.Contains(Fault.DeadProbe)
                    && !(history.Faults.Contains(Fault.Silent) && history.Calm >= RandomHistory.Settled)
                : null
        ),
    ];

    [Fact]
    public async Task Four_rules_hold_after_each_step_of_any_history()
    {
        var applied = new int[s_rules.Length];
        for (var seed = 1UL; seed <= Seeds; seed++)
        {
            var history = new RandomHistory(seed);
            await history.PlayAsync(before =>
            {
                foreach (var (at, (name, rule)) in s_rules.Index())
                {
                    var holds = rule(history, before);
                    applied[at] += holds is null ? 0 : 1;
                    if (holds == false)
                    {
                        Assert.Fail(
                            $"{name}: {history} after \"{before?.Text}\". Earlier: {string.Join("; ", history.Events.TakeLast(25))}"
                        );
                    }
                }
            });
        }

        Assert.All(applied, static count => Assert.InRange(count, 100, int.MaxValue));
    }

    [Theory]
    [InlineData("30s")]
    [InlineData("1h")]
    public async Task A_sound_device_is_seldom_in_alarm_whenever_watching_began(string raiseAfter)
    {
        for (var seed = 1UL; seed <= 6; seed++)
        {
            var random = new PortableRandom(seed);
            var agent = Of(Measuring("'kw','oil'"), $"'alarm':{{'acceptAfter':'24h','raiseAfter':'{raiseAfter}'}}");
            agent.Time.Advance(random.Below(7 * 24) * Hour);
            var standsUntil = agent.Time.Elapsed + (random.Below(5) * Day);
            var inAlarm = 0;
            for (var step = 0; step < 28 * 48; step++)
            {
                var load = agent.Time.Elapsed > standsUntil && (seed % 3 == 0 || agent.IsShift()) ? 1 : 0;
                agent.IsListening = random.Below(100) > 0;
                Action send = () =>
                    agent.Say($"'kw':{(1 + (20 * load)) * random.Uniform(0.9f, 1.1f)},'oil':{22 + (30 * load) + random.NextDouble()}");
                await agent.PlayAsync(30 * Minute, 30 * Minute, agent.IsListening ? send : null);
                await (random.Below(150) == 0 ? agent.StartAsync() : Task.CompletedTask);
                inAlarm += agent.Alarm("a") is null ? 0 : 1;
            }

            Assert.True(inAlarm <= 0.1 * 28 * 48, $"Seed {seed}: {inAlarm / 2} hours in alarm. {string.Join('\n', agent.Raised)}");
        }
    }

    private static Fault[] FaultsBehind(LiveAlarm cause) =>
        cause.Kind switch
        {
            "unusual" => cause.Text.Contains(": damp", StringComparison.Ordinal) ? [Fault.Damp, Fault.DeadProbe] : [],
            _ => [.. Enum.GetValues<Fault>().Where(fault => KindOf(fault) == cause.Kind)],
        };

    private static bool IsVisible(RandomHistory history, Fault fault) =>
        fault switch
        {
            _ when history.Faults.Contains(Fault.Silent) => fault == Fault.Silent,
            Fault.Warm => history.HasModel && !history.Excused.Contains(fault),
            Fault.Damp => !history.Faults.Contains(Fault.DeadProbe) && !history.Excused.Contains(fault),
            _ => true,
        };

    private static string KindOf(Fault fault) =>
        fault switch
        {
            Fault.Leak => "state",
            Fault.Overfull => "limit",
            Fault.Warm => "class",
            Fault.Damp => "unusual",
            _ => "silent",
        };
}
