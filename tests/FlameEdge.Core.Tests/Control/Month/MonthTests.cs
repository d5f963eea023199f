using FlameEdge.Control.Jobs;
using FlameEdge.Rounds;
using FlameEdge.Testing;
using FlameEdge.Testing.Simulation;

namespace FlameEdge.Tests.Control.Month;

/// <summary>Ten equal devices that come and go, with real agents and a real controller. A round takes an hour.</summary>
[Collection(VirtualClock.Alone)]
[Trait("group", "all")]
public class MonthTests
{
    private const int Days = 30;

    // More than half of ten, as a job has it that names no quorum.
    private const int Quorum = 6;

    /// <summary>The same events within two days.</summary>
    [Fact]
    public Task Two_days_in_which_devices_come_go_and_are_replaced_end_no_job() => LiveAsync(2.0 / Days, seed: 1);

    [Fact(Explicit = true)]
    [Trait("long", "month")]
    public Task A_month_in_which_devices_come_go_and_are_replaced_ends_no_job() => LiveAsync(1, seed: 1);

    private static async Task LiveAsync(double scale, int seed)
    {
        await using var month = new SimulatedFleet { RoundTime = TimeSpan.FromHours(1), Tick = SimulatedFleet.Step };
        var diary = new Diary(month);
        await month.StartAsync(devices: 10);
        month.Submit(JobOf((int)(Days * scale * 23)));
        month.Pass(3 * SimulatedFleet.Step);

        TimeSpan Day(double day) => TimeSpan.FromDays(day * scale);
        PlanAbsences(diary, Day, scale, new Random(seed));
        diary.At(Day(9), async () =>
        {
            await diary.EndAsync("room-8");
            month.Configure("""{"replaced":{"room-8":"room-10"},"forgotten":{"room-8":true}}""");
            month.Pass(SimulatedFleet.Step);
            diary.RequireWork(await month.AddAsync("room-10"));
        });
        diary.At(Day(12), async () =>
        {
            var former = await diary.EndAsync("room-7");
            month.Configure("""{"replaced":{"room-8":"room-10","room-7":"room-11"},"forgotten":{"room-8":true,"room-7":true}}""");
            month.Pass(SimulatedFleet.Step);
            diary.RequireWork(await month.AddAsync("room-11", former));
        });
        diary.At(Day(15), () =>
        {
            var there = month.Devices.Where(device => device.IsOn).ToList();
            there.ForEach(device => device.Line?.Cut());
            month.Pass(TimeSpan.FromMinutes(10));
            there.ForEach(device => device.Line?.Connect());
            return Task.CompletedTask;
        });
        diary.At(Day(18), async () =>
        {
            month.Configure(
                """{"replaced":{"room-8":"room-10","room-7":"room-11"},"forgotten":{"room-8":true,"room-7":true,"room-6":true}}"""
            );
            month.Pass(SimulatedFleet.Step);
            await diary.EndAsync("room-6");
        });
        diary.At(Day(20), async () =>
        {
            await month.StopControllerAsync();
            month.Pass(SimulatedFleet.Step);
            month.StartController();
        });
        foreach (var index in Enumerable.Range(0, 6))
        {
            diary.Away($"room-{index}", Day(22), TimeSpan.FromHours(5));
        }

        await diary.LiveAsync(Day(Days) + TimeSpan.FromDays(3));

        Assert.Equal(JobPhase.Completed, month.Status?.State);
        Assert.All(month.Rounds, round => Assert.Equal(RoundOutcome.Completed, round.Round.Outcome));
        Assert.All(month.Rounds, round =>
            Assert.True(
                round.Round.Verdicts.Count(verdict => verdict.Verdict == Verdict.Counted)
                    >= Math.Min(Quorum, (round.Round.Verdicts.Count / 2) + 1),
                $"round {round.Round.Round} had too few"
            )
        );
        Assert.Equal(Enumerable.Range(1, month.Rounds.Count), month.Rounds.Select(round => round.Round.Round));
        diary.RequireProgress(TimeSpan.FromHours(3.1)); // A round waits for those that return during it, up to its deadline.
        Assert.Equal(["room-0", "room-1", "room-10", "room-11", "room-2", "room-3", "room-4", "room-5", "room-9"], month.RetainedAgents);
    }

    // Each device is away three times: those that leave for good, before they do.
    private static void PlanAbsences(Diary diary, Func<double, TimeSpan> day, double scale, Random random)
    {
        for (var index = 0; index < 10; index++)
        {
            var last = index switch
            {
                8 => 8,
                7 => 11,
                6 => 17,
                _ => Days - 3,
            };
            for (var time = 0; time < 3; time++)
            {
                var minutes = Math.Exp(random.NextDouble() * Math.Log(3 * 24 * 60 * scale));
                diary.Away($"room-{index}", day(0.2 + (random.NextDouble() * (last - 0.2))), TimeSpan.FromMinutes(minutes + 1));
            }
        }
    }

    private static string JobOf(int rounds) =>
        $$"""
            {"job":"rooms","topology":{"roles":[{"name":"trainer","isDataConsumer":true},
            {"name":"aggregator"}],"channels":[{"name":"param","pair":["trainer","aggregator"]}]},
            "datasets":[{"name":"rooms","onBoard":"room"}],"model":{"kind":"softmax","input":[2],"classes":3},
              "rounds":{"count":{{rounds}},"deadline":"3h" },"fleet":{"lease":"2m"} }
            """;
}
