using FlameEdge.Models;

namespace FlameEdge.Tests.Live.Troubles;

/// <summary>A fault that people answer with <c>unusual</c> is found five times in a row, and its repair raises no alarm.</summary>
[Trait("group", "all")]
public sealed class ConfirmedFaultTests
{
    private const int Times = 5;
    private const int FirstDay = 42;

    // When each kind of fault comes: the days from one to the next, the day of the first, and how many days it lasts.
    private static readonly Dictionary<string, (int Apart, double Start, double Days)> s_faults = new(StringComparer.Ordinal)
    {
        ["stuck"] = (3, 0.3, 0.8),
        ["relation"] = (5, 0.3, 2),
        ["record"] = (2, 0.3, 0.2),
        ["jump"] = (1, 0.4, 0.07),
        ["clock"] = (1, 0.65, 0.2),
        ["week"] = (7, 6, 0.75),
        ["week off"] = (7, 4, 0.75),
        ["drift"] = (63, 0, 35),
        ["range"] = (2, 0.3, 0.4),
    };

    public static MatrixTheoryData<string, bool> Cases => new(s_faults.Keys, [false, true]);

    public static TheoryData<string> Faults => [.. s_faults.Keys];

    [Theory]
    [MemberData(nameof(Cases))]
    public async Task Each_check_finds_its_fault_every_time(string fault, bool isAlone)
    {
        for (var seed = 1UL; seed <= SeedsOf(fault); seed++)
        {
            // The default allows a false alarm each week, which could not be told from one of a repair.
            var checks = isAlone ? $"'checks':['{fault.Split(' ')[0]}']" : string.Empty;
            await RequireOnlyFaultsAsync(fault, $"'falseAlarmsPerWeek':0.1,{checks}", seed);
        }
    }

    [Theory]
    [InlineData("week")]
    [InlineData("week off")]
    public Task That_holds_for_odd_days_with_the_defaults(string fault) => RequireOnlyFaultsAsync(fault, string.Empty, seed: 3);

    [Theory]
    [MemberData(nameof(Faults))]
    public async Task The_defaults_find_each_fault_every_time_and_may_raise_other_alarms(string fault)
    {
        for (var seed = 1UL; seed <= SeedsOf(fault); seed++)
        {
            var (found, story) = await PlayAsync(fault, string.Empty, seed);
            Assert.True(found.Where(static number => number >= 0).SequenceEqual(Enumerable.Range(0, Times)), story);
        }
    }

    private static ulong SeedsOf(string fault) => fault == "drift" ? 1UL : 2UL;

    private static async Task RequireOnlyFaultsAsync(string fault, string keys, ulong seed)
    {
        var (found, story) = await PlayAsync(fault, keys, seed);
        Assert.True(found.SequenceEqual(Enumerable.Range(0, Times)), story);
    }

    // Returns the numbers of the faults that raised an alarm, with -1 for an alarm at another time.
    private static async Task<(int[] Found, string Story)> PlayAsync(string fault, string keys, ulong seed)
    {
        var random = new PortableRandom(seed);
        var (apart, start, days) = s_faults[fault];
        var delay = random.Uniform(0, Math.Min(days / 2, 0.1));
        var machine = new AnsweredMachine(["kw", "oil", "flow"], TimeSpan.FromMinutes(fault == "drift" || seed == 2 ? 60 : 30), keys);
        var answered = 0;

        await machine.PlayAsync(FirstDay + start + (Times * apart) + (apart == 7 ? 14 : 0), RowAt, AnswerAt);

        var later = machine.Messages.FindAll(static one => one.Day >= FirstDay);
        var found = later.Where(one => one.Alarm.Renewed is null || NumberAt(one.Day) >= 0).Select(one => NumberAt(one.Day)).Distinct();
        return ([.. found], $"Seed {seed}:{machine}");

        // The number of the fault at this time; -1 for none.
        int NumberAt(double day) =>
            day - FirstDay - start is >= 0 and var since && since < Times * apart && since % apart < days ? (int)(since / apart) : -1;

        string? AnswerAt(double day)
        {
            var isDue = answered < machine.Messages.Count && day >= machine.Messages[^1].Day + delay && machine.Alarm is not null;
            answered = isDue ? machine.Messages.Count : answered;
            return isDue && day >= FirstDay ? "unusual" : null;
        }

        double[] RowAt(double day)
        {
            var now = NumberAt(day) < 0 ? string.Empty : fault;
            var hasWeek = fault.StartsWith("week", StringComparison.Ordinal);
            var isWorkday = now == "week" || (now != "week off" && (!hasWeek || day % 7 < 6));
            var isOn = isWorkday && day % 1 is > 0.249 and < 0.583;
            var flow = (now == "clock" ? 65 : 50 + (20 * Math.Sin(2 * Math.PI * day))) + random.Uniform(-4, 4);
            var oil = 40 + (0.3 * flow) + random.Uniform(-0.5, 0.5);
            oil = now switch
            {
                "stuck" => 55,
                "relation" => oil + 1.5,
                "record" or "range" => oil + 25,
                "jump" => oil - 12,
                "drift" => oil + (0.4 * ((day - FirstDay) % apart)),
                _ => oil,
            };
            return [(isOn ? 18 : 0.8) * random.Uniform(0.97, 1.03), oil, flow];
        }
    }
}
