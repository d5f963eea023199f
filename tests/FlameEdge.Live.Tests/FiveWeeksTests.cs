using FlameEdge.Live.Settings;
using FlameEdge.Telemetry;
using FlameEdge.Tests.Live.Devices;

namespace FlameEdge.Tests.Live;

/// <summary>
/// Five weeks of a plant on a clock of the test's own: shifts, nights, weekends, a sensor that is replaced, a planned stop, and one machine
/// that wears out.
/// </summary>
[Trait("group", "all")]
public sealed class FiveWeeksTests
{
    private const int Weeks = 5;
    private const int Replaced = 1,
        Stopped = 2,
        Worn = 3;
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);

    /// <summary>A few machines: what every run of the tests plays.</summary>
    [Fact]
    public void A_worn_machine_is_found_among_few() => Play(machines: 6);

    /// <summary>All fifty, started by <c>./test long live-weeks</c>.</summary>
    [Fact(Explicit = true)]
    [Trait("live", "weeks")]
    public void A_worn_machine_is_found_among_fifty() => Play(machines: 50);

    private static void Play(int machines)
    {
        var played = new PlayedMonitor(
            new MonitorSettings
            {
                Dataset = "presses",
                Alarm = new() { RaiseAfter = "3m", ClearAfter = "3m" },
            }
        );
        var random = new Random(1);
        var names = Enumerable.Range(0, machines).Select(machine => $"press-{machine}").ToList();
        var history = names.ToDictionary(name => name, _ => new Queue<HistoryRow>());
        var levels = names.Select(_ => 1 + (random.NextDouble() * 0.2)).ToArray();
        var falseAlarms = 0;
        var hasFound = false;
        var hasRejected = false;
        var wasSilent = false;
        var alarmed = new HashSet<string>();
        for (var minute = 0; minute < Weeks * 7 * 24 * 60; minute++)
        {
            played.Time.Advance(s_minute);
            for (var machine = 0; machine < machines; machine++)
            {
                if (machine == Stopped && minute == Day(23, 6))
                {
                    Assert.Null(played.Monitor.Requests.Command(names[machine], "pause 8h"));
                }

                if (machine == Stopped && minute >= Day(23, 6) && minute < Day(23, 13))
                {
                    continue;
                }

                var window = WindowOf(machine, levels[machine], minute, random);
                played.Monitor.NoteMessage(names[machine], FieldSigns.All);
                played.Monitor.Take(names[machine], window);
                if (played.Alarm(names[machine])?.Kind != "unusual")
                {
                    history[names[machine]].Enqueue(new(played.Time.GetUtcNow(), window, false));
                    if (history[names[machine]].Count > 7 * 24 * 60)
                    {
                        history[names[machine]].Dequeue();
                    }
                }
            }

            played.Turn();
            while (played.Monitor.Lessons.Due() is { } due)
            {
                played.Monitor.Lessons.Learn(due, [.. history[due]]);
            }

            for (var machine = 0; machine < machines; machine++)
            {
                var alarm = played.Alarm(names[machine]);
                wasSilent |= alarm?.Kind == "silent";
                if (alarm?.Kind != "unusual")
                {
                    alarmed.Remove(names[machine]);
                }
                else if (alarmed.Add(names[machine]))
                {
                    if (machine == Replaced && minute >= Day(20, 9) && !hasRejected)
                    {
                        hasRejected = true;
                        AcceptNewSensor(played, names[machine], levels[machine], random);
                    }
                    else if (machine == Worn && minute >= Day(31, 10))
                    {
                        hasFound = true;
                    }
                    else
                    {
                        falseAlarms++;
                    }
                }
            }
        }

        Console.WriteLine(
            $"{machines} machines, {Weeks} weeks: {falseAlarms} false alarms, {(double)falseAlarms / machines / Weeks:0.00} a "
                + $"week and machine; {played.Posts} messages"
        );
        Assert.True(hasFound, "the worn machine raised no alarm");
        Assert.True(hasRejected, "the new sensor raised no alarm");
        Assert.False(wasSilent, "a planned stop raised an alarm");
        Assert.InRange(falseAlarms, 0, 2 * Weeks * machines);
    }

    private static float[] WindowOf(int machine, double usualLevel, int minute, Random random)
    {
        var isOn = minute / (24 * 60) % 7 < 5 && minute / 60 % 24 is >= 6 and < 22;
        var level = (usualLevel * (isOn ? 3 : 1)) + (machine == Replaced && minute >= Day(20, 9) ? 0.8 : 0);
        var spread = (isOn ? 0.3 : 0.1) * (machine == Worn && minute >= Day(31, 10) ? 1.8 : 1);
        return [(float)(level + Noise(random, 0.05)), (float)(spread + Noise(random, 0.01))];
    }

    // A person looks, and answers that the new sensor is all right.
    private static void AcceptNewSensor(PlayedMonitor played, string name, double usualLevel, Random random)
    {
        Assert.Null(played.Monitor.Requests.Answer(name, "usual"));
        var answer = played.TakeAnswer();
        var windows = Enumerable
            .Range(0, 30)
            .Select(_ => new[] { (float)((usualLevel * 3) + 0.8 + Noise(random, 0.05)), (float)(0.3 + Noise(random, 0.01)) });
        played.Monitor.Requests.Judge(answer, [.. windows], isFitDue: false);
    }

    // Day and hour as a minute, from the first Monday's midnight.
    private static int Day(int day, int hour) => ((day * 24) + hour) * 60;

    private static double Noise(Random random, double deviation) =>
        deviation * (random.NextDouble() + random.NextDouble() + random.NextDouble() - 1.5) * 2;
}
