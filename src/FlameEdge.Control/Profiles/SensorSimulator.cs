using System.Globalization;
using System.Text;
using FlameEdge.Models;

namespace FlameEdge.Control.Profiles;

/// <summary>Simulates the messages of a sensor profile. The same seed gives the same messages on every platform.</summary>
/// <remarks>
/// A sensor that sends samples measures a rotating machine. One that reports single values measures a refrigerator. The machine changes its
/// state every few seconds, with a severity from slight to clear. With a label topic, the new state is published first. Amplitudes are
/// those of acceleration in m/s², whatever the field's unit.
/// </remarks>
internal sealed class SensorSimulator
{
    /// <summary>The states of the simulated machine.</summary>
    public static readonly IReadOnlyList<string> KnownStates = ["healthy", "imbalance", "bearing", "looseness"];

    /// <summary>The states of the simulated refrigerator.</summary>
    public static readonly IReadOnlyList<string> RefrigeratorStates = ["healthy", ReportingSensor.DoorOpen];

    private readonly SensorProfile _profile;
    private readonly string _device;
    private readonly IReadOnlyList<string> _states;
    private readonly double _dwellSeconds;
    private readonly PortableRandom _random;
    private readonly double _gain;
    private readonly double _speedHz;
    private readonly ReportingSensor? _reporting;
    private long _sample;
    private long _changeAt;
    private string _state;
    private double _severity = 1;

    /// <summary>Creates a simulator for one device.</summary>
    /// <param name="profile">The sensor's topics and fields.</param>
    /// <param name="device">The device's name in the topics.</param>
    /// <param name="seed">Each seed gives a different machine.</param>
    /// <param name="states">The states to choose from at random; a subset of <see cref="StatesOf"/>.</param>
    /// <param name="dwellSeconds">How long a state lasts, in the sensor's time.</param>
    public SensorSimulator(SensorProfile profile, string device, ulong seed, IReadOnlyList<string> states, double dwellSeconds)
    {
        _profile = profile;
        _device = device;
        _states = states;
        _dwellSeconds = dwellSeconds;
        _random = new(seed, 0x73656E73);
        _gain = _random.Uniform(0.85, 1.15);
        _speedHz = _random.Uniform(22, 28);
        _state = states[0];
        _reporting = profile.Telemetry.IntervalSeconds is null ? null : new(profile.Telemetry, device, _random, states, dwellSeconds);
    }

    /// <summary>Time between messages, in the sensor's time. A device that reports changes skips some of these.</summary>
    public TimeSpan Period =>
        TimeSpan.FromSeconds(_reporting?.StepSeconds ?? (_profile.Telemetry.SamplesPerMessage / _profile.Telemetry.SampleRateHz));

    /// <summary>True if the device reports when a value changes.</summary>
    internal bool ReportsChanges => _profile.Telemetry.Fields.Any(static one => one.Change is not null);

    /// <summary>The states that a sensor of this profile can simulate.</summary>
    public static IReadOnlyList<string> StatesOf(SensorProfile profile) =>
        profile.Telemetry.IntervalSeconds is null ? KnownStates : RefrigeratorStates;

    /// <summary>
    /// The next telemetry messages. If the state has changed and the profile has a label topic, the new label comes first.
    /// </summary>
    public IEnumerable<SensorMessage> Next() => _reporting?.Next() ?? NextOfMachine();

    private IEnumerable<SensorMessage> NextOfMachine()
    {
        if (_sample >= _changeAt)
        {
            _state = _states[_random.Below(_states.Count)];
            _severity = _random.Uniform(0.1, 1);
            _changeAt = _sample + (long)(_dwellSeconds * _profile.Telemetry.SampleRateHz);
            if (_profile.LabelTopic is { } label)
            {
                yield return new(TopicOf(label), Encoding.UTF8.GetBytes(_state), IsRetained: true);
            }
        }

        var telemetry = _profile.Telemetry;
        var values = new double[telemetry.Fields.Count][];
        for (var field = 0; field < values.Length; field++)
        {
            values[field] =
            [
                .. Enumerable
                    .Range(0, telemetry.SamplesPerMessage)
                    .Select(offset => Measure((_sample + offset) / telemetry.SampleRateHz, field)),
            ];
        }

        var text = telemetry.Format == "csv" ? Csv(values) : Json(values);
        _sample += telemetry.SamplesPerMessage;
        yield return new(TopicOf(telemetry.Topic), Encoding.UTF8.GetBytes(text), IsRetained: false);
    }

    private string TopicOf(string pattern) => pattern.Replace(SensorTopic.DevicePlace, _device, StringComparison.Ordinal);

    // A rotor's harmonics plus noise. A fault adds to them, most strongly on the first axis.
    private double Measure(double seconds, int field)
    {
        var turns = seconds * _speedHz;
        var axis = 1.0 / (1 + field);
        var value = (0.6 * Sine(turns, field)) + (0.2 * Sine(2 * turns, field)) + (0.35 * _random.Normal());
        value +=
            _severity
            * _state switch
            {
                "imbalance" => axis * 1.8 * Sine(turns, field),
                "bearing" => axis * 1.6 * Math.Max(0, Sine(3.6 * turns, 0)) * Sine(7.5 * turns, field),
                "looseness" => axis
                    * ((0.9 * Sine(0.5 * turns, field)) + (0.7 * Sine(1.5 * turns, field)) + (0.5 * Sine(2.5 * turns, field))),
                _ => 0,
            };
        return _gain * value;
    }

    private static double Sine(double turns, int field) => PortableMath.SinTurns(turns + (0.25 * field));

    private string Csv(double[][] values)
    {
        var text = new StringBuilder();
        for (var offset = 0; offset < _profile.Telemetry.SamplesPerMessage; offset++)
        {
            var time = _profile.Telemetry.TimeField is null ? [] : new[] { Milliseconds(offset) };
            text.AppendJoin(',', time.Concat(values.Select(field => Number(field[offset])))).Append('\n');
        }

        return text.ToString();
    }

    // A path such as vibration.x puts x into an object vibration.
    private string Json(double[][] values)
    {
        var members = _profile
            .Telemetry.Fields.Select(
                (field, index) => (Path: field.Name.Split('.'), Text: $"[{string.Join(',', values[index].Select(Number))}]")
            )
            .ToList();
        if (_profile.Telemetry.TimeField is { } time)
        {
            members.Insert(0, (time.Split('.'), Milliseconds(0)));
        }

        return Object(members);
    }

    /// <summary>Nests members by their paths.</summary>
    internal static string Object(IReadOnlyList<(string[] Path, string Text)> members, int level = 0)
    {
        var written = members
            .GroupBy(member => member.Path[level], StringComparer.Ordinal)
            .Select(group => $"\"{group.Key}\":{ValueOf([.. group])}");
        return $"{{{string.Join(',', written)}}}";

        string ValueOf((string[] Path, string Text)[] group) =>
            group[0].Path.Length == level + 1 ? group[0].Text : Object(group, level + 1);
    }

    private string Milliseconds(int offset) =>
        ((_sample + offset) * 1000 / _profile.Telemetry.SampleRateHz).ToString("0.###", CultureInfo.InvariantCulture);

    private static string Number(double value) => value.ToString("0.000", CultureInfo.InvariantCulture);
}

/// <summary>A message of a sensor.</summary>
/// <param name="Topic">Its topic.</param>
/// <param name="Payload">Its text.</param>
/// <param name="IsRetained">True for a state, which later subscribers must also receive.</param>
internal sealed record SensorMessage(string Topic, byte[] Payload, bool IsRetained);
