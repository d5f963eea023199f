using System.Globalization;
using FlameEdge.Live.Settings;
using FlameEdge.Models;
using FlameEdge.Models.Telemetry;
using FlameEdge.Tests.Live.Devices;

namespace FlameEdge.Tests.Live;

/// <summary>
/// One device's week is played twice: undisturbed, and with restarts, kills, reconnects, repeated and late messages.
/// The alarms are the same, later by no more than the time in which the agent did not listen.
/// </summary>
[Trait("group", "all")]
public sealed class DisturbedWeekTests
{
    private const ulong Seeds = 3;

    // All times are minutes.
    private const int Week = 7 * 24 * 60;
    private const int Period = 5;
    private const int FaultLasts = 180;
    private const string Topic = "rooms/a";

    private enum Fault
    {
        Silence,
        NoValues,
        NoField,
        TooWarm,
        WarmClass,
        PausedSilence,
    }

    private enum Break
    {
        Reconnect,
        Restart,
        Kill,
    }

    [Theory]
    [InlineData("20m", 1, null)]
    [InlineData(null, 1, null)]
    [InlineData(null, 6, null)]
    [InlineData("20m", null, 1200)]
    public async Task The_alarms_are_the_same(string? silentAfter, int? samples, int? seconds)
    {
        for (var seed = 1UL; seed <= Seeds; seed++)
        {
            await CompareAsync(seed, silentAfter, new() { Samples = samples, Seconds = seconds });
        }
    }

    private static async Task CompareAsync(ulong seed, string? silentAfter, TelemetryWindow window)
    {
        var random = new PortableRandom(seed);
        var plan = new Plan(random);
        var calm = await PlayAsync(plan, silentAfter, window, [], random: null);
        var outages = OutagesOf(plan, random);
        var disturbed = await PlayAsync(plan, silentAfter, window, outages, random);

        Assert.Equal(plan.Faults.Select(static fault => KindOf(fault.Fault)), calm.Raised.Select(static one => one.Alarm.Kind));
        Assert.Equal(calm.Raised.Select(static one => one.Alarm.Kind), disturbed.Raised.Select(static one => one.Alarm.Kind));
        Assert.Equal(calm.Ended.Count, disturbed.Ended.Count);
        foreach (var (index, (_, from)) in plan.Faults.Index())
        {
            AssertSoon(seed, from, calm.Raised[index].At, disturbed.Raised[index].At, outages);
            AssertSoon(seed, from + FaultLasts, calm.Ended[index].At, disturbed.Ended[index].At, outages);
        }
    }

    // An outage that swallows a message costs a whole period, and so may a kill. If that was the last value, the silence is seen earlier.
    // A message is late by a minute at most, which makes a learned limit two minutes longer.
    private static void AssertSoon(ulong seed, int from, TimeSpan calm, TimeSpan disturbed, List<Outage> outages)
    {
        const int Lateness = 3;
        var during = outages.FindAll(outage => outage.To >= from - Period && outage.From <= disturbed.TotalMinutes);
        var unheard = during.Sum(static one => one.To - one.From + (one.HidesMessage || one.Break == Break.Kill ? Period : 0));
        var earliest = during.Exists(static outage => outage.HidesMessage) ? -Period : 0;
        var delay = (disturbed - calm).TotalMinutes;
        Assert.True(delay >= earliest && delay <= unheard + Lateness, $"seed {seed}: {disturbed} for {calm}, {unheard} min unheard");
    }

    private static string KindOf(Fault fault) =>
        fault switch
        {
            Fault.TooWarm => "unusual",
            Fault.WarmClass => "class",
            _ => "silent",
        };

    // One every few hours, and one within the first minutes of each fault and of its end.
    private static List<Outage> OutagesOf(Plan plan, PortableRandom random)
    {
        var begins = plan
            .Faults.SelectMany(fault => new[] { fault.From + random.Below(20), fault.From + FaultLasts + random.Below(10) })
            .ToList();
        for (var minute = 30; minute < Week; minute += 30 + random.Below(180))
        {
            if (begins.TrueForAll(begin => Math.Abs(begin - minute) >= 30))
            {
                begins.Add(minute);
            }
        }

        return begins.ConvertAll(begin => new Outage(begin, begin + 2 + random.Below(Period - 1), (Break)random.Below(3)));
    }

    // A lost message moves all later windows of several samples, whatever the agent does. So with such windows, a gateway keeps the
    // messages during an outage. With windows of one sample they are lost.
    private static async Task<PlayedAgent> PlayAsync(
        Plan plan,
        string? silentAfter,
        TelemetryWindow window,
        List<Outage> outages,
        PortableRandom? random
    )
    {
        var dataset = PlayedRoom.Dataset;
        dataset.TimeField = "time";
        dataset.Window = window;
        var kept = new List<string>();
        var alarm = new AlarmSettings
        {
            Classes = ["warm"],
            RaiseAfter = "22m",
            ClearAfter = "7m",
        };
        var agent = new PlayedAgent(
            dataset,
            new()
            {
                Dataset = "rooms",
                SilentAfter = silentAfter,
                Alarm = alarm,
            },
            static () => new PlayedRoom.Thermostat()
        );
        var late = (string?)null;
        var retained = (string?)null;
        for (var minute = 1; minute <= Week; minute++)
        {
            agent.Time.Advance(TimeSpan.FromMinutes(1));
            var due = late ?? plan.Messages.GetValueOrDefault(minute);
            late = late is null && random?.Below(10) == 0 && !outages.Exists(one => one.IsNear(minute)) ? due : null;
            var outage = outages.Find(one => minute >= one.From && minute <= one.To);
            if (outage is not null)
            {
                await DisturbAsync(agent, outage, minute, retained);
            }

            var isHidden = outage?.Hides(minute) == true;
            kept.AddRange(isHidden && due is not null && window.Samples != 1 ? [due] : []);
            if (!isHidden)
            {
                // Before this minute's messages, so that a kill in the next one loses them.
                await agent.SaveAsync();
                kept.ForEach(message => agent.Send(Topic, retained = message));
                kept.Clear();
            }

            if (due is not null && late is null && !isHidden)
            {
                retained = due;
                for (var copies = random?.Below(10) == 0 ? 3 : 1; copies > 0; copies--)
                {
                    agent.Send(Topic, due);
                }
            }

            if (plan.Faults.Contains((Fault.PausedSilence, minute + 40)))
            {
                Assert.Null(agent.Monitor.Requests.Command("a", "pause 100m"));
            }

            await (outage is null || outage.Break == Break.Reconnect || minute == outage.To ? agent.TurnAsync() : Task.CompletedTask);
        }

        // The dataset's own alarm, for messages that are mostly dropped, counts messages and starts afresh with the agent.
        agent.Raised.RemoveAll(static one => one.Level != "a");
        agent.Ended.RemoveAll(static one => one.Level != "a");
        return agent;
    }

    private static async Task DisturbAsync(PlayedAgent agent, Outage outage, int minute, string? retained)
    {
        agent.IsListening = outage.Break != Break.Reconnect;
        if (minute == outage.From && outage.Break == Break.Restart)
        {
            await agent.StopAsync();
        }

        if (minute == outage.To)
        {
            await (outage.Break == Break.Reconnect ? agent.TurnAsync() : agent.StartAsync());
            agent.IsListening = true;
            if (retained is not null)
            {
                agent.Send(Topic, retained, isRetained: true);
            }
        }
    }

    private sealed record Outage(int From, int To, Break Break)
    {
        public bool HidesMessage => Enumerable.Range(From, To - From).Any(static minute => minute % Period == 0);

        public bool Hides(int minute) => minute < To;

        public bool IsNear(int minute) => minute >= From - Period - 1 && minute <= To + Period;
    }

    // Each fault comes once, in a random order, from the third day on.
    private sealed class Plan
    {
        public Plan(PortableRandom random)
        {
            var order = Enum.GetValues<Fault>().OrderBy(_ => random.NextDouble());
            Faults = [.. order.Select((fault, index) => (fault, (2 * 24 * 60) + (index * 1140) + (Period * random.Below(120))))];
            for (var minute = Period; minute <= Week; minute += Period)
            {
                var fault = Faults.Where(one => minute >= one.From && minute < one.From + FaultLasts).Select(one => (Fault?)one.Fault);
                Messages[minute] = MessageOf(minute, fault.FirstOrDefault(), random);
            }
        }

        public List<(Fault Fault, int From)> Faults { get; }

        public Dictionary<int, string?> Messages { get; } = [];

        private static string? MessageOf(int minute, Fault? fault, PortableRandom random)
        {
            // One warm sample gives a whole window the class. A window below the limit would raise the alarm "unusual" first.
            var celsius = Text(
                fault switch
                {
                    Fault.TooWarm => 11,
                    Fault.WarmClass => 80,
                    _ => 4,
                } + random.Uniform(-0.5, 0.5)
            );
            var damp = Text(random.Uniform(55, 65));
            var time = 1_772_409_600_000 + (minute * 60_000L);
            return fault switch
            {
                Fault.Silence or Fault.PausedSilence => null,
                Fault.NoValues => $$"""{"time":{{time}},"celsius":null,"damp":null}""",
                Fault.NoField => $$"""{"time":{{time}},"celsius":{{celsius}},"damp":null}""",
                _ => $$"""{"time":{{time}},"celsius":{{celsius}},"damp":{{damp}}}""",
            };
        }

        private static string Text(double value) => value.ToString("0.00", CultureInfo.InvariantCulture);
    }
}
