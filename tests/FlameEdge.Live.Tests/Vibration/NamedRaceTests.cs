using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live.Classifying;
using FlameEdge.Live.Devices.Vibration;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using static System.FormattableString;

namespace FlameEdge.Tests.Live.Vibration;

/// <summary>An alarm names the damaged race from a sensor's message on, and the lines raise no alarm.</summary>
public sealed class NamedRaceTests
{
    private const string Pump = "pump";
    private const string Outer = @"; outer race: x knocks at \d\.\d+ times the shaft's speed, [\d.]+ times the floor";

    private static readonly TimeSpan s_hour = TimeSpan.FromHours(1);
    private readonly SimulatedMachine _machine = new(3);
    private PlayedAgent _agent = AgentOf();
    private bool _sendsFacts = true;

    [Fact]
    public async Task Unusual_behaviour_has_its_race_in_the_message_and_the_journal_and_keeps_it_over_a_restart()
    {
        await PlayAsync(Damage.None, 60, s_hour);
        Assert.Empty(_agent.Raised);

        await PlayAsync(Damage.OuterRace, 5, s_hour);
        var text = _agent.Alarm(Pump)?.Text;
        await _agent.StopAsync();
        await _agent.StartAsync();
        await PlayAsync(Damage.OuterRace, 2, s_hour);

        Assert.Matches($"^pump: unusual for .*{Outer}", text);
        Assert.Equal(("outer", text), (_agent.Alarm(Pump)?.Race, _agent.Alarm(Pump)?.Text));
        Assert.Matches(Outer, (await JournalAsync()).First(static one => one.StartsWith("alarm", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Lines_alone_raise_no_alarm()
    {
        await PlayAsync(Damage.InnerRace, 60, s_hour);

        Assert.Empty(_agent.Raised);
        Assert.Equal("inner", (await SpectrumAsync()).GetProperty("race").GetString());
    }

    [Fact]
    public async Task A_limit_on_the_velocity_gets_its_race_once_people_enter_speed_and_orders()
    {
        _sendsFacts = false;
        await PlayAsync(Damage.OuterRace, 1);
        Assert.Null(await CommandAsync("limit x velocity above 0.1"));
        await PlayAsync(Damage.OuterRace, 1);
        Assert.Matches(@"^pump: x velocity is [\d.]+ mm/s, above the limit of 0.1 mm/s$", _agent.Alarm(Pump)?.Text);

        Assert.Null(await CommandAsync("bearing speed 1480"));
        Assert.Null(await CommandAsync(Invariant($"bearing orders {_machine.Outer} {_machine.Inner}")));
        await _agent.StopAsync();
        await _agent.StartAsync();
        await PlayAsync(Damage.OuterRace, 2);

        Assert.Matches($"0.1 mm/s{Outer}$", _agent.Alarm(Pump)?.Text);
        Assert.Matches(Outer, Assert.Single(await JournalAsync(), static one => one.StartsWith("changed", StringComparison.Ordinal)));
        Assert.Equal(1480, _agent.Shown(Pump)?.Bearing?.Rpm);

        Assert.Null(await CommandAsync("bearing orders off"));
        Assert.EndsWith("0.1 mm/s", _agent.Alarm(Pump)?.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("bearing")]
    [InlineData("bearing speed 0")]
    [InlineData("bearing speed NaN")]
    [InlineData("bearing orders 5.4 3.6")]
    [InlineData("bearing orders 89 135")]
    public async Task A_wrong_command_is_refused_with_its_form(string command)
    {
        await PlayAsync(Damage.None, 1);

        Assert.StartsWith("write bearing speed 1480", await CommandAsync(command), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(nameof(Damage.OuterRace), true, "class")]
    [InlineData(nameof(Damage.InnerRace), true, null)]
    [InlineData(nameof(Damage.InnerRace), false, "class")]
    public async Task A_borrowed_name_raises_no_alarm_if_the_lines_show_the_other_race(string damage, bool sendsFacts, string? kind)
    {
        _agent = AgentOf(static () => new LearnerClassifier(new Borrower()));
        _sendsFacts = sendsFacts;

        await PlayAsync(Enum.Parse<Damage>(damage), 6);

        Assert.Equal(kind, _agent.Alarm(Pump)?.Kind);
    }

    [Fact]
    public async Task A_label_of_the_first_day_learns_the_race_of_its_fault()
    {
        await PlayAsync(Damage.None, 5);
        var from = _agent.Time.GetUtcNow().AddSeconds(1);
        await PlayAsync(Damage.OuterRace, 5);
        var to = _agent.Time.GetUtcNow();
        await PlayAsync(Damage.None, 5);

        Assert.Null(_agent.Monitor.Requests.Answer(Pump, $$"""{"class":"worn","from":"{{from:s}}Z","to":"{{to:s}}Z"}"""));
        await _agent.TurnAsync();
        await _agent.TurnAsync();
        await _agent.StartAsync();

        var races = RacePeriods.OfClasses(_agent.Monitor.Overview.LabelledRaces(), static name => name);
        Assert.Equal(new("worn", Race.Outer), Assert.Single(races));
    }

    [Fact]
    public async Task The_spectrum_has_the_scale_of_the_usual_bands_and_fits_a_small_message()
    {
        await PlayAsync(Damage.None, 40, s_hour);

        var part = await SpectrumAsync();

        var bands = part.GetProperty("spectrum").EnumerateArray().Select(static one => Math.Pow(10, one.GetDouble() / 10)).Chunk(16);
        Assert.Equal(16, part.GetProperty("usual").GetArrayLength());
        Assert.All(bands.Zip(part.GetProperty("usual").EnumerateArray()), static band =>
            Assert.InRange(10 * Math.Log10(band.First.Average()), band.Second[0].GetDouble() - 1, band.Second[1].GetDouble() + 1)
        );
        Assert.InRange(part.GetRawText().Length, 1, 4096);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Only_a_suspect_burst_is_examined(bool isLearning)
    {
        var terms = _agent.Monitor.Terms;
        var watch = new BearingWatch(terms, Assert.IsType<VibrationRules>(terms.Vibration), null);
        var places = new BurstPlaces(fields: 1);

        Assert.All(Enumerable.Range(0, 50), _ => Assert.False(IsExamined(Damage.None)));
        Assert.True(IsExamined(Damage.OuterRace));

        bool? IsExamined(Damage damage)
        {
            var burst = _machine.Burst(1480, damage);
            var features = new float[terms.Values.Count];
            terms.Form.Recipe?.Write(burst, features);
            watch.Take([burst, [1480], [_machine.Outer], [_machine.Inner]], places, _agent.Time.GetUtcNow());
            watch.Judge(features, isSuspect: !isLearning && damage != Damage.None, isLearning);
            return watch.Burst?.IsExamined;
        }
    }

    [Fact]
    public void The_last_bursts_of_many_devices_share_a_bounded_memory_and_a_suspect_one_stays()
    {
        var places = new BurstPlaces(fields: 3);
        var suspect = places.Take("first", 8192);
        suspect.IsExamined = true;

        var taken = Enumerable.Range(0, 1000).Select(device => places.Take(device, 8192)).Distinct().Count();

        Assert.Equal((31, "first"), (taken, suspect.Owner));
    }

    private static PlayedAgent AgentOf(Func<IWindowClassifier>? model = null)
    {
        var dataset = new TelemetrySettings
        {
            Name = "pumps",
            Filter = "plant/+",
            DeviceLevel = 1,
            Fields = ["x"],
            Features = ["std", "spectrum", "velocity"],
            Window = new() { Samples = 4096 },
            RateHz = SimulatedMachine.RateHz,
            AccelerationUnit = "g",
            OperatingPoint = ["rpm"],
            BearingOrders = ["bpfo", "bpfi"],
            Classes = ["ok", "worn"],
        };
        return new(dataset, MonitorReading.Read("""[{"dataset":"pumps","silentAfter":"3h"}]"""u8.ToArray()).Monitors[0], model);
    }

    private async Task PlayAsync(Damage damage, int bursts, TimeSpan? pause = null)
    {
        var step = pause ?? TimeSpan.FromMinutes(1);
        await _agent.PlayAsync(bursts * step, step, () =>
        {
            var facts = _sendsFacts ? Invariant($"\"rpm\":1480,\"bpfo\":{_machine.Outer},\"bpfi\":{_machine.Inner},") : string.Empty;
            _agent.Send($"plant/{Pump}", $"{{{facts}\"x\":{JsonSerializer.Serialize(_machine.Burst(1480, damage))}}}");
        });
    }

    private async Task<string?> CommandAsync(string text)
    {
        var why = _agent.Monitor.Requests.Command(Pump, text);
        await _agent.TurnAsync();
        return why;
    }

    private async Task<JsonElement> SpectrumAsync()
    {
        Assert.Null(await CommandAsync("spectrum a1"));
        return JsonElement.Parse(Assert.Single(_agent.Board.Sent, static one => one.Kind == LiveKind.History).Text);
    }

    private async Task<IEnumerable<string>> JournalAsync() =>
        (await _agent.Journal.ReadFromAsync(0, CancellationToken.None)).Entries.Select(static entry => $"{entry.Event} {entry.Text}");

    // Its neighbour has labelled a damaged outer race, and its specialist fires on every window.
    private sealed class Borrower : IWindowLearner
    {
        public string Job => "pumps";

        public IReadOnlyList<string> Classes => ["ok", "worn"];

        public LearnerFigures? Figures => null;

        public NamedClass? Name(string? device, ReadOnlySpan<float> window) =>
            new("worn", 1)
            {
                IsRelative = true,
                Resemblance = new("gw-1", "x std up") { Race = Race.Outer },
            };

        public void Begin(RowForm form)
        {
            // It understands all.
        }

        public void See(string device, float[] window)
        {
            // It remembers none.
        }

        public void Learn(string? device, float[] window, string name)
        {
            // It stays as it is.
        }

        public void Learn(IReadOnlyList<AnsweredWindows> answers)
        {
            // As above.
        }
    }
}
