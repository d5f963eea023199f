using FlameEdge.Live.Playing;
using FlameEdge.Models;

namespace FlameEdge.Tests.Live.Troubles;

/// <summary>A random machine whose oil gets a clear fault after some troubles. Times are days.</summary>
internal sealed class TroubledMachine
{
    private static readonly double[] s_fullScale = [65535, 6553.5, 3276.7, -32768, -3276.8, 2147483647, 655.35];
    private static readonly double[] s_spikes = [7999, -999, 850, 1e6];
    private static readonly double[] s_cut = [0, -127, 3276.7, 850];
    private static readonly double[] s_factors = [0.001, 1000, 0.1, 100];

    private readonly PortableRandom _random;
    private readonly TimeSpan _step;
    private readonly Kind _kind;
    private readonly double _hours;
    private readonly List<(double From, double To)> _faults = [];
    private readonly List<Func<double, double, double>> _changes = [];
    private double _end;
    private double _youngUntil;
    private double? _answerAfter;

    public TroubledMachine(int seed, TimeSpan step, params Trouble[] troubles)
    {
        _random = new((ulong)seed);
        _step = step;
        _kind = (Kind)_random.Below(3);
        _hours = _random.Uniform(3, 8);
        _end = _random.Uniform(8, 11);
        Array.ForEach([.. troubles.Distinct()], Add);

        // The fault comes during a shift.
        _end = Math.Ceiling(_end) + 0.33;
        _end += (int)_end % 7 >= 5 ? 7 - ((int)_end % 7) : 0;
        Fault = AddFault(_hours / 24, pause: 0.05);
    }

    private enum Kind
    {
        Steady,
        DailyCycle,
        Shifts,
    }

    /// <summary>The last fault.</summary>
    public (double From, double To) Fault { get; }

    public Task<IReadOnlyList<PlayedAlarm>> PlayAsync() =>
        MadeRecording.PlayAsync(_kind == Kind.Shifts ? ["oil", "load"] : ["oil"], _end, _step, RowAt, _answerAfter);

    public override string ToString() =>
        FormattableString.Invariant($"{_kind}, a row each {_step}, the last fault from day {Fault.From:0.00} to {Fault.To:0.00}");

    private void Add(Trouble trouble)
    {
        // After a change of unit the checks are young again, and learn much of what their first week shows.
        var from = _end = Math.Max(_end, _youngUntil);
        switch (trouble)
        {
            case Trouble.FailedReads:
                AddRows(Pick(s_fullScale), perDay: _random.Uniform(1, 30));
                break;
            case Trouble.Spikes:
                AddRows(Pick(s_spikes), perDay: _random.Uniform(0.2, 3));
                break;
            case Trouble.SameFaults:
                for (var left = 3 + _random.Below(6); left > 0; left--)
                {
                    AddFault(_hours / 24, pause: _random.Uniform(0.8, 2));
                }

                break;
            case Trouble.AcceptedLevel:
                AddFault(_random.Uniform(1.5, 4), pause: _random.Uniform(3.2, 6));
                break;
            case Trouble.OtherUnit:
                var factor = Pick(s_factors);
                _changes.Insert(0, (day, oil) => day > from ? oil * factor : oil);
                _end += _random.Uniform(3.2, 6);
                _youngUntil = from + 9;
                _answerAfter = 1;
                break;
            default:
                var (to, number) = (from + _random.Uniform(1.5, 4), Pick(s_cut));
                _changes.Add((day, oil) => day > from && day < to ? number : oil);
                _end = to + _random.Uniform(0.5, 3);
                break;
        }
    }

    private (double, double) AddFault(double days, double pause)
    {
        _faults.Add((_end, _end + days));
        _end += days + pause;
        return _faults[^1];
    }

    // At most one row of 30 is wrong, and none of the first three hours or of the last fault.
    private void AddRows(double number, double perDay) =>
        _changes.Add(
            (day, oil) =>
                _random.NextDouble() < Math.Min(1.0 / 30, perDay * _step.TotalDays) && day > 0.125 && day < Fault.From - 0.1 ? number : oil
        );

    private double Pick(double[] numbers) => numbers[_random.Below(numbers.Length)];

    private double[] RowAt(double day)
    {
        var wave = Math.Sin(2 * Math.PI * (day - 0.3));
        var load = (int)day % 7 < 5 && day % 1 is > 0.25 and < 0.75 ? 60 + (5 * _random.Normal()) : 2 + (0.2 * _random.Normal());
        var (sound, faulty) = _kind switch
        {
            Kind.Steady => (55 + (3 * wave), 70),
            Kind.DailyCycle => (55 + (23 * wave), 130),
            _ => (25 + (0.5 * load), 100),
        };
        var oil = (_faults.Exists(fault => day >= fault.From && day < fault.To) ? faulty : sound) + (0.5 * _random.Normal());
        oil = _changes.Aggregate(oil, (number, change) => change(day, number));
        return _kind == Kind.Shifts ? [oil, load] : [oil];
    }
}
