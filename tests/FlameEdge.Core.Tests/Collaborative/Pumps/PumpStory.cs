using System.Globalization;
using FlameEdge.Models;

namespace FlameEdge.Tests.Collaborative.Pumps;

/// <summary>
/// Two like pumps send four values, four times a second. After about 70 s the flow of the first falls by eight deviations. People label
/// about 21 s of that, and a few seconds later the second pump has the same fault. The seed chooses levels, noise and all times.
/// </summary>
internal sealed class PumpStory
{
    public const string First = "pump-1";
    public const string Second = "pump-2";
    public const double Pause = 0.25;
    public static readonly string[] Fields = ["flow", "pressure", "amps", "temp"];

    private const double FaultDeviations = 8;
    private static readonly double[] s_levels = [120, 4, 18, 55];
    private readonly PortableRandom _random;
    private readonly double[] _deviations;
    private readonly double _size;

    public PumpStory(int seed)
    {
        Seed = seed;
        _random = new(82, (ulong)seed);
        _deviations = [.. s_levels.Select(level => level * _random.Uniform(0.005, 0.03))];
        _size = _random.Uniform(0.9, 1.1);
        FirstFaultAt = _random.Uniform(62, 78);
        LabelAt = FirstFaultAt + _random.Uniform(19, 23);
        MarkedFrom = FirstFaultAt + _random.Uniform(-1, 1);
        SecondFaultAt = LabelAt + _random.Uniform(1, 5);
        LearnAt = _random.Uniform(10, LabelAt);
        WatchedFrom = _random.Below(2) * _random.Uniform(20, 35);
        IsRepaired = _random.Below(2) == 0;
    }

    public int Seed { get; }

    /// <summary>True if the first pump's fault ends with its label. Otherwise it goes on.</summary>
    public bool IsRepaired { get; }

    // All times are seconds since the start.
    public double FirstFaultAt { get; }

    /// <summary>The first message that the gateway takes. A first <c>watch</c> searches for 30 s, and a later one does not.</summary>
    public double WatchedFrom { get; }

    public double MarkedFrom { get; }

    public double LabelAt { get; }

    public double SecondFaultAt { get; }

    /// <summary>When people run <c>learn</c>.</summary>
    public double LearnAt { get; }

    /// <summary>Draws a time within a pause.</summary>
    public double Within(double pause) => _random.Uniform(0, pause);

    /// <summary>A pump's message at a time.</summary>
    public string MessageOf(string pump, double time)
    {
        var isFaulty = pump == First ? time >= FirstFaultAt && !(IsRepaired && time >= LabelAt) : time >= SecondFaultAt;
        var values = Fields.Select(
            (field, index) =>
            {
                var shift = _random.Normal() - (isFaulty && index == 0 ? FaultDeviations : 0);
                var value = (pump == First ? 1 : _size) * (s_levels[index] + (shift * _deviations[index]));
                return string.Create(CultureInfo.InvariantCulture, $"\"{field}\":{value:0.###}");
            }
        );
        return $"{{{string.Join(',', values)}}}";
    }
}
