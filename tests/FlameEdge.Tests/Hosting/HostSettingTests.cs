using System.Globalization;
using System.Net;
using System.Reflection;
using FlameEdge.Agent.Serving;
using FlameEdge.Control.Jobs;
using FlameEdge.Hosting;
using FlameEdge.Mqtt;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Hosting;

/// <summary>A setting that a host accepts takes effect, or the start warns of it.</summary>
[Trait("group", "broker")]
public class HostSettingTests
{
    /// <summary>The key of each property of <see cref="MqttOptions"/> and of the options within it.</summary>
    public static TheoryData<string> MqttKeys => [.. KeysOf(typeof(MqttOptions))];

    [Theory]
    [MemberData(nameof(MqttKeys))]
    public async Task Each_mqtt_option_reaches_agent_controller_and_client_or_is_reported(string key)
    {
        var text = OtherValueOf(key);
        await using var host = new FleetHost(
            static builder => builder.AddAgent().AddClient(),
            ($"FlameEdge:Mqtt:{key}{(key == "OtherBrokers" ? ":0" : "")}", text)
        );
        var parts = host.Builder.Parts;
        var agent = parts.Checked.OfType<AgentRecipe>().Single();

        Assert.Equal(text, TextOf(parts.ReadMqtt(), key));
        Assert.Equal(text, TextOf(parts.Checked.OfType<ClientRecipe>().Single().Read().Mqtt, key));
        if (key is "Job" or "IsVisit")
        {
            Assert.Contains($"FlameEdge:Mqtt:{key} has no effect", Assert.Single(agent.Warnings()), StringComparison.Ordinal);
            return;
        }

        var settings = agent.Read().Settings;
        var ofAgent = new AgentParts(parts.Program, new(), profile: null, Hardware.Measure(host.Folder(""))).MqttOf(settings);
        Assert.Equal(key == "Transfer:AssemblyFolder" ? Path.Combine(text, settings.Name) : text, TextOf(ofAgent, key));
    }

    [Fact]
    public async Task Each_time_and_count_of_the_mqtt_options_has_a_lower_limit()
    {
        string[] mayBeZero = ["KeepAlive", "SessionExpiry", "Direct:FirstPort", "Direct:LastPort"];
        string[] keys =
        [
            .. KeysOf(typeof(MqttOptions))
                .Where(static key => ValueOf(new MqttOptions(), key) is TimeSpan or int or long)
                .Where(key => !mayBeZero.Contains(key) && !key.EndsWith("FileAboveBytes", StringComparison.Ordinal)),
        ];
        await using var host = new FleetHost(
            static builder => builder.AddClient(),
            [.. keys.Select(static key => ($"FlameEdge:Mqtt:{key}", "-1"))]
        );

        var read = host.Builder.Parts.ReadMqtt();

        Assert.All(keys, key => Assert.Equal(TextOf(new MqttOptions(), key), TextOf(read, key)));
        Assert.Equal(keys.Length, MqttLimits.Warnings(host.Builder.Parts.Configuration.Root).Count());
    }

    [Fact]
    public async Task Each_option_of_a_controller_and_a_broker_is_read()
    {
        string[] controller = [.. KeysOf(typeof(ControllerOptions))];
        string[] broker = [.. KeysOf(typeof(EmbeddedBrokerOptions)).Except(["Access"])];
        await using var host = new FleetHost(
            static _ => { },
            [
                .. controller.Select(static key => ($"FlameEdge:Controller:{key}", OtherValueOf(new ControllerOptions(), key))),
                .. broker.Select(static key => ($"FlameEdge:Broker:{key}", OtherValueOf(new EmbeddedBrokerOptions(), key))),
            ]
        );
        var ofController = new ControllerOptions();
        var ofBroker = new EmbeddedBrokerOptions();

        host.Builder.Parts.Configuration.ReadController(ofController);
        host.Builder.Parts.Configuration.ReadBroker(ofBroker);

        Assert.All(controller, key => Assert.Equal(OtherValueOf(new ControllerOptions(), key), TextOf(ofController, key)));
        Assert.All(broker, key => Assert.Equal(OtherValueOf(new EmbeddedBrokerOptions(), key), TextOf(ofBroker, key)));
    }

    [Fact]
    public async Task Settings_without_effect_get_a_warning_with_their_key_and_the_host_starts()
    {
        await using var host = new FleetHost(
            static builder => builder.AddBroker().AddController().AddClient().AddMonitor("presses").AddEngine(new SoftmaxEngine()),
            ("FlameEdge:Mqqt:Broker", "mqtt://127.0.0.1:1"),
            ("FlameEdge:Broker", "mqtt://127.0.0.1:1"),
            ("FlameEdge:Mqtt:ConnectTimeout", "60"),
            ("FlameEdge:Mqtt:Port", "1"),
            ("FlameEdge:Broker:Access:Users:0:User", "a"),
            ("FlameEdge:Controller:Session", "mine"),
            ("FlameEdge:Client:Mqtt:StartTimeout", "00:01:00")
        );

        await host.StartAsync();
        host.Builder.AddEngine(new SoftmaxEngine()).AddMonitor("late").ConfigureMqtt(static mqtt => mqtt.Prefix = "late");

        string[] expected =
        [
            "FlameEdge:Agent has no effect, because this host does not call AddAgent.",
            "FlameEdge:Mqqt has no effect, because FlameEdge has no such section. Did you mean 'Mqtt'?",
            "The value of FlameEdge:Broker has no effect",
            "FlameEdge:Mqtt:Port has no effect",
            "FlameEdge:Broker:Access has no effect",
            "FlameEdge:Mqtt:ConnectTimeout has no effect, because '60' cannot work",
            "FlameEdge:Client:Mqtt:StartTimeout has no effect",
            "AddMonitor has no effect, because this host has no agent",
            "AddEngine has no effect, because this host has no agent",
            "FlameEdge:Controller:Session has no effect",
            "AddEngine has no effect, because the host has started",
            "AddMonitor has no effect, because the host has started",
            "ConfigureMqtt has no effect, because the host has started",
        ];
        Assert.Equal(expected, WarningsOf(host), static (start, line) => line.StartsWith(start, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_host_whose_settings_all_take_effect_gets_no_warning()
    {
        await using var host = new FleetHost(
            static builder => builder.AddBroker().AddController().AddClient().AddAgent(),
            ("FlameEdge:Mqtt:StartTimeout", "00:01:00"),
            ("FlameEdge:Mqtt:Password", "")
        );

        await host.StartAsync();

        Assert.Empty(WarningsOf(host));
    }

    [Fact]
    public async Task A_wrong_key_in_code_is_reported_also_beside_a_monitor()
    {
        await using var host = new FleetHost(static builder =>
            builder.AddAgent(static agent => agent.Settings["limits.thraeds"] = "2").AddMonitor("presses")
        );

        var warning = Assert.Single(host.Builder.Parts.Checked.Single().Warnings());

        Assert.Contains("limits.thraeds", warning, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("60s")]
    public async Task A_monitor_from_code_has_a_fixed_time_to_clear_only_if_the_code_sets_one(string? clearAfter)
    {
        await using var host = new FleetHost(builder =>
            builder.AddAgent().AddMonitor("presses", clearAfter is null ? null : monitor => monitor.Alarm.ClearAfter = clearAfter)
        );

        var monitors = host.Builder.Parts.Checked.OfType<AgentRecipe>().Single().Read().Settings.Monitors.Monitors;

        Assert.Equal(clearAfter is not null, Assert.Single(monitors).Alarm.HasClearAfter);
    }

    [Fact]
    public async Task An_own_engine_is_preferred_to_onnx_and_two_of_one_name_are_refused()
    {
        await using var one = new FleetHost(static builder => builder.AddAgent().AddEngine(new SoftmaxEngine()));
        await using var two = new FleetHost(static builder =>
            builder.AddAgent().AddEngine(new SoftmaxEngine()).AddEngine(new SoftmaxEngine())
        );

        Assert.Equal(["test", "onnx"], one.Builder.Parts.Program.Engines.Select(static engine => engine.Name));
        Assert.Contains("2 engines with the name 'test'", await two.RefusalAsync(), StringComparison.Ordinal);
    }

    private static IEnumerable<string> WarningsOf(FleetHost host) =>
        host.Log.Entries.Where(static entry => entry.Category == typeof(FlameEdgeBuilder).FullName).Select(static entry => entry.Text);

    private static IEnumerable<string> KeysOf(Type options) =>
        options
            .GetProperties(BindingFlags.Public | BindingFlags.Instance)
            .Where(static property => property.CanWrite)
            .SelectMany(static property =>
                property.PropertyType.Name.EndsWith("Options", StringComparison.Ordinal)
                    ? KeysOf(property.PropertyType).Select(inner => $"{property.Name}:{inner}")
                    : [property.Name]
            );

    private static object? ValueOf(object options, string key) =>
        key.Split(':').Aggregate((object?)options, static (owner, name) => owner?.GetType().GetProperty(name)?.GetValue(owner));

    private static string? TextOf(object options, string key) =>
        ValueOf(options, key) switch
        {
            Uri address => address.OriginalString,
            IEnumerable<Uri> addresses => string.Join(',', addresses.Select(static address => address.OriginalString)),
            var value => Convert.ToString(value, CultureInfo.InvariantCulture),
        };

    private static string OtherValueOf(string key) => OtherValueOf(new MqttOptions(), key);

    private static string OtherValueOf(object options, string key) =>
        (key, ValueOf(options, key)) switch
        {
            ("Protocol", _) => "3.1.1",
            ("Direct:Listen", _) or (_, IPAddress) => "127.0.0.2",
            (_, Uri or IEnumerable<Uri>) => "mqtt://127.0.0.2:1884",
            (_, bool flag) => $"{!flag}",
            (_, TimeSpan time) => $"{time + TimeSpan.FromSeconds(1)}",
            (_, int count) => $"{count + 1}",
            (_, long count) => $"{count + 1}",
            _ => "other",
        };
}
