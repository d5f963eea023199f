using FlameEdge.Live.Classifying;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Tests.Live.Alarms;
using static FlameEdge.Tests.Live.Alarms.PlayedPlant;

namespace FlameEdge.Tests.Live.Vibration;

/// <summary>The operating point in an agent, for a sensor that sends its own figure.</summary>
public sealed class StoredPointTests
{
    private static readonly TimeSpan s_step = 10 * Minute;
    private readonly Random _noise = new(1);
    private readonly TelemetrySettings _dataset = Assert.Single(
        Datasets($"{Measuring("'vrms','temp'")},'classes':['ok','bearing'],'operatingPoint':['rpm','load']").Sources
    );

    [Fact]
    public async Task Points_and_an_alarm_of_the_rule_outlast_a_restart()
    {
        var agent = Agent();
        await RunAsync(agent, 3 * Day, 1500, 2);
        await agent.RestartAsync();
        await RunAsync(agent, Hour, 1000, 9);
        Assert.Equal("rise", agent.Alarm("a")?.Because[0].Check);

        await agent.RestartAsync();
        await RunAsync(agent, 2 * Day, 1000, 9);

        Assert.Single(agent.Raised);
        Assert.Contains("vrms mean is ", agent.Alarm("a")?.Text, StringComparison.Ordinal);
        Assert.Empty(agent.Ended);
    }

    [Fact]
    public async Task A_new_load_is_no_alarm_and_is_learned()
    {
        var agent = Agent();
        await RunAsync(agent, 3 * Day, 1500, 2);
        await RunAsync(agent, Day, 1500, 3, load: 0);
        Assert.Empty(agent.Raised);

        await RunAsync(agent, Hour, 1500, 3.6, load: 0);

        Assert.Equal(3, Assert.Single(agent.Raised).Alarm.Because[0].Usual.Average(), 0.05);
    }

    [Fact]
    public async Task A_device_that_gains_the_key_keeps_its_limits()
    {
        var point = _dataset.OperatingPoint;
        _dataset.OperatingPoint = null;
        var agent = Agent();
        await RunAsync(agent, 3 * Day, 1500, 2);

        _dataset.OperatingPoint = point;
        await agent.RestartAsync();
        await RunAsync(agent, Hour / 2, 1500, 2);
        Assert.Null(agent.Shown("a")?.LearningUntil);
        await RunAsync(agent, Hour / 2, 1500, 2.5);

        Assert.Single(agent.Raised);
    }

    [Theory]
    [InlineData(1400, 2, 94)]
    [InlineData(0, 0.1, 94)]
    [InlineData(0, 2.6, 50)]
    [InlineData(25, 2.6, 50)]
    public async Task A_fault_is_found_also_if_it_changes_the_speed_or_the_speed_is_wrong(int rpm, double vibration, double temperature)
    {
        var agent = Agent();
        await RunAsync(agent, 3 * Day, 1500, 2);

        await RunAsync(agent, Hour, rpm, vibration, temperature: temperature);
        Assert.Equal(["unusual"], agent.Kinds());

        await RunAsync(agent, 6 * Hour, 1500, 2);
        Assert.True(rpm == 1400 || agent.Kinds() is []);
    }

    [Fact]
    public async Task Windows_without_a_speed_are_judged_at_the_point_that_they_fit()
    {
        var agent = Agent();
        for (var shift = 0; shift < 9; shift++)
        {
            await RunAsync(agent, 5 * Hour, 1500, 2);
            await RunAsync(agent, 3 * Hour, 1000, 1.3);
        }

        await RunAsync(agent, 3 * Hour, null, 1.3);
        Assert.Empty(agent.Raised);

        await RunAsync(agent, Hour, null, 2.6);
        Assert.Single(agent.Raised);
    }

    [Theory]
    [InlineData(1900, 3.2, false)]
    [InlineData(1900, 12, true)]
    [InlineData(1500, 3.2, true)]
    public async Task A_live_site_gives_no_name_to_a_new_speed(int rpm, double vibration, bool isNamed)
    {
        var agent = Agent(static () => new LearnerClassifier(new LoudLearner()));
        await RunAsync(agent, 2 * Hour, 1500, 2);

        await RunAsync(agent, 4 * Hour, rpm, vibration);

        Assert.Equal(isNamed, agent.Kinds().Contains("class"));
    }

    [Fact]
    public async Task A_load_that_varies_by_itself_hides_no_name()
    {
        var agent = Agent(static () => new LearnerClassifier(new LoudLearner()));
        await RunAsync(agent, 2 * Hour, 1500, 2);

        await RunAsync(agent, Hour, 1500, 3.2, load: 65);

        Assert.Contains("class", agent.Kinds());
    }

    [Theory]
    [InlineData("'operatingPoint':['a','b','c','d']")]
    [InlineData("'operatingPoint':['a','a']")]
    public void Wrong_fields_are_refused(string key) =>
        Assert.Contains(
            "at most 3 different fields",
            Assert.Single(Datasets($"{Measuring("'v'")},{key}").Refused).Text,
            StringComparison.Ordinal
        );

    private PlayedAgent Agent(Func<IWindowClassifier>? model = null) =>
        new(_dataset, Assert.Single(Monitors("'model':'plant','alarm':{'acceptAfter':'24h'}").Monitors), model);

    private Task RunAsync(PlayedAgent agent, TimeSpan length, int? rpm, double vibration, int load = 80, double temperature = 50) =>
        agent.PlayAsync(length, s_step, () =>
            agent.Say($"{(rpm is null ? null : $"'rpm':{rpm},'load':{load},")}'vrms':{Noisy(vibration)},'temp':{Noisy(temperature)}")
        );

    private double Noisy(double value) => value + (0.1 * (_noise.NextDouble() - 0.5));

    private sealed class LoudLearner : IWindowLearner
    {
        public string Job => "plant";

        public IReadOnlyList<string> Classes => ["ok", "bearing"];

        public LearnerFigures? Figures => null;

        public NamedClass? Name(string? device, ReadOnlySpan<float> window) => new(window[0] > 3 ? "bearing" : "ok", 0.99);

        public void Begin(RowForm form)
        {
            // It takes any form.
        }

        public void See(string device, float[] window)
        {
            // It remembers no window.
        }

        public void Learn(string? device, float[] window, string name)
        {
            // It learns nothing.
        }

        public void Learn(IReadOnlyList<AnsweredWindows> answers)
        {
            // As above.
        }
    }
}
