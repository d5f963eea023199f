using FlameEdge.Live;
using FlameEdge.Models;

namespace FlameEdge.Tests.Live.Troubles;

/// <summary>Trouble in other fields never prevents or delays the alarm for a gross value in a calm one.</summary>
[Trait("group", "all")]
public sealed class CalmFieldTests
{
    private const int Days = 42;
    private const int Trips = 6;

    private static readonly string?[] s_answers = [null, "usual", "unusual"];
    private static readonly int[] s_minutes = [15, 30, 60];

    /// <summary>What the three other fields can suffer.</summary>
    public enum Trouble
    {
        Dips,
        DailySpikes,
        FailedReads,
        SameFaults,
        NewLevel,
        OtherUnit,
        CutProbe,
        Wandering,
        WeeklyJob,
        Missing,
    }

    public static TheoryData<Trouble> Troubles => [.. Enum.GetValues<Trouble>()];

    [Theory]
    [MemberData(nameof(Troubles))]
    public async Task Each_trip_alarms_at_its_first_row_and_names_the_oil_unless_three_failed_voltages_fill_the_reasons(Trouble first)
    {
        foreach (var second in Enum.GetValues<Trouble>().Where(second => second >= first))
        {
            await PlayAsync((ulong)((10 * (int)first) + (int)second), first, second);
        }
    }

    private static async Task PlayAsync(ulong seed, params Trouble[] troubles)
    {
        var random = new PortableRandom(seed);
        var step = TimeSpan.FromMinutes(s_minutes[random.Below(s_minutes.Length)]);
        var answer = s_answers[random.Below(s_answers.Length)];
        var changes = Array.ConvertAll(troubles, trouble => ChangeOf(trouble, random));

        // The last trip comes during the weekly job.
        (double From, double To)[] trips =
        [
            .. from trip in Enumerable.Range(0, Trips)
            let start = trip == Trips - 1 ? 41.125 : 30 + (2 * trip) + (random.Below(18) / 24.0)
            select (start - 0.001, start + random.Uniform(0.02, 0.2)),
        ];
        var machine = new AnsweredMachine(["oil", "amps", "u1", "u2", "u3"], step);
        var missed = new List<string>();
        var lastDay = 0.0;
        DateTimeOffset? withOil = null;

        await machine.PlayAsync(Days, RowAt, AnswerAt);

        Assert.True(missed.Count == 0, $"Seed {seed}, {string.Join(" and ", troubles)}, {answer}: {string.Join(' ', missed)}{machine}");

        bool IsTrip(double day) => Array.Exists(trips, trip => day >= trip.From && day < trip.To);

        double[] RowAt(double day)
        {
            var sun = Math.Sin(2 * Math.PI * (day - 0.33));
            var volts = Enumerable
                .Range(0, 3)
                .Select(phase => changes.Aggregate(231 + (2 * random.Normal()), (volt, one) => one(day, phase, volt)));
            return
            [
                IsTrip(day) ? 240 + (4 * random.Normal()) : 38 + (6 * sun) + random.Normal(),
                80 + (25 * sun) + (5 * random.Normal()),
                .. volts,
            ];
        }

        // People never call an alarm usual that has named the oil.
        string? AnswerAt(double day)
        {
            var isNamed = machine.Messages is [.., var last] && last.Day == day && NamesOilOrThreeFailures(last.Alarm);
            missed.AddRange(
                IsTrip(day) && !IsTrip(lastDay) && !isNamed ? [FormattableString.Invariant($"missed {day:0.00} with {machine.State}")] : []
            );
            withOil = IsTrip(day) ? machine.Alarm?.Time : withOil;
            lastDay = day;
            return machine.Alarm is not { } alarm || random.Below(4) > 0 || (answer == "usual" && alarm.Time == withOil) ? null : answer;
        }
    }

    // An alarm names three values, so four that begin together leave one out.
    private static bool NamesOilOrThreeFailures(LiveAlarm alarm) =>
        alarm.Because.Any(static one => one.Value == "oil mean") || alarm.Because.Count(static one => one.Is is > 1000 or < 1) == 3;

    // Gives the voltage from the day, the phase and the sound voltage.
    private static Func<double, int, double, double> ChangeOf(Trouble trouble, PortableRandom random)
    {
        var from = random.Uniform(20, 34);
        var to = from + random.Uniform(1.5, 8);
        var own = random.Below(3);
        var level = 0.0;
        return trouble switch
        {
            Trouble.Dips => static (day, phase, volt) => Math.Abs(day - 22.5 - (2 * phase)) < 0.005 ? 100 : volt,
            Trouble.DailySpikes => (_, _, volt) => random.Below(60) == 0 ? volt * Math.Exp(2 * random.NextDouble()) : volt,
            Trouble.FailedReads => (_, phase, volt) => phase == own && random.Below(50) == 0 ? 6553.5 : volt,
            Trouble.SameFaults => (day, phase, volt) => phase == own && day > from && (day - from) % 1.5 < 0.6 ? 100 : volt,
            Trouble.NewLevel => (day, phase, volt) => phase == own && day > from && day < to ? volt + 40 : volt,
            Trouble.OtherUnit => (day, _, volt) => day > from ? volt / 1000 : volt,
            Trouble.CutProbe => (day, phase, volt) => phase == own && day > from && day < to ? 0 : volt,
            Trouble.Wandering => (_, _, volt) => volt + (level += random.Below(300) == 0 ? random.Uniform(-25, 25) : 0),
            Trouble.WeeklyJob => static (day, _, volt) => day % 7 is > 6.04 and < 6.25 ? volt * 9 : volt,
            _ => (day, phase, volt) => phase == own && day > from && day < to ? double.NaN : volt,
        };
    }
}
