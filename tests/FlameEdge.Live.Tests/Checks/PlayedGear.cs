using FlameEdge.Live;
using FlameEdge.Live.Settings;
using FlameEdge.Models;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;

namespace FlameEdge.Tests.Live.Checks;

/// <summary>A gearbox whose temperatures follow its changing load. It sends every 20 minutes, to a monitor with defaults.</summary>
internal sealed class PlayedGear
{
    public static readonly TimeSpan Hour = TimeSpan.FromHours(1);
    public static readonly TimeSpan Day = TimeSpan.FromDays(1);
    private static readonly TimeSpan s_step = TimeSpan.FromMinutes(20);
    private readonly PortableRandom _random = new(34);

    public PlayedGear(AlarmSettings? alarm = null) =>
        Agent = new(
            Dataset,
            new()
            {
                Dataset = "gears",
                SilentAfter = "2h",
                Alarm = alarm ?? new(),
            }
        );

    public TelemetrySettings Dataset { get; } =
        new()
        {
            Name = "gears",
            Filter = "gears/+",
            DeviceLevel = 1,
            Fields = ["power", "oil", "bearing"],
            Features = ["mean"],
            Window = new() { Samples = 1 },
        };

    public PlayedAgent Agent { get; }

    public LiveAlarm? Alarm => Agent.Alarm("a");

    /// <summary>Changes what the sensors send.</summary>
    public Action<Dictionary<string, double>> Fault { get; set; } = static _ => { };

    /// <summary>The last values, without the fault.</summary>
    public Dictionary<string, double> Sound { get; private set; } = [];

    public async Task RunAsync(TimeSpan length)
    {
        for (var passed = TimeSpan.Zero; passed < length; passed += s_step)
        {
            await Agent.PlayAsync(s_step - TimeSpan.FromSeconds(30), s_step - TimeSpan.FromSeconds(30), Send);
            await Agent.PlayAsync(TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(30));
        }
    }

    public async Task AnswerAsync(string answer)
    {
        Assert.Null(Agent.Monitor.Requests.Answer("a", answer));
        await Agent.TurnAsync();
    }

    private void Send()
    {
        var power = _random.Uniform(0, 100);
        Sound = new()
        {
            ["power"] = power,
            ["oil"] = 40 + (0.3 * power) + (0.3 * _random.Normal()),
            ["bearing"] = 30 + (0.2 * power) + (0.3 * _random.Normal()),
            ["air"] = 20 + _random.Normal(),
        };
        var values = new Dictionary<string, double>(Sound);
        Fault(values);
        Agent.Monitor.NoteMessage("a", FieldSigns.All);
        Agent.Monitor.Take("a", [.. Dataset.Fields.Select(field => (float)values[field])]);
    }
}
