using System.Text;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>Sensors, people and filters in the folder of a fleet.</summary>
[Trait("group", "all")]
public sealed class FleetMemberTests : IDisposable
{
    private static readonly string[] s_whole =
    [
        "--agents",
        "mill-1",
        "--people",
        "shift",
        "--sensors",
        "plug-1,plug-2",
        "--sensor-topics",
        "tele/%u/#",
        "--telemetry",
        "tele/+/SENSOR",
    ];

    private readonly TemporaryFolder _folder = new();

    private string Rights => _folder["fleet", "broker", "acl"];

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_sensor_has_a_password_and_its_own_topics_and_a_person_has_a_certificate()
    {
        await InitAsync(s_whole);

        Assert.Equal(["topic write tele/plug-1/#", "topic read tele/plug-1/#"], RulesOf("plug-1"));
        Assert.True(LogsIn("plug-1", Read("plug-1", "password").TrimEnd()));
        Assert.NotEqual(Read("plug-1", "password"), Read("plug-2", "password"));
        Assert.EndsWith(
            "\nlistener 8884 127.0.0.1\ncertfile broker.pem\nkeyfile broker.key\npassword_file passwords\n",
            Read("broker", "mosquitto.conf"),
            StringComparison.Ordinal
        );
        Assert.Contains("topic read flameedge/live/#", RulesOf("shift"));
        Assert.Contains("shift.key", Read("shift", "flame-edge.json"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Members_stay_when_a_device_is_added_and_the_rights_are_written_again()
    {
        await InitAsync(s_whole);
        var passwords = Read("broker", "passwords");
        var configuration = Read("broker", "mosquitto.conf");

        await AclAsync("--agents", "mill-1", "--telemetry", "hall/Saw 1/#", "--remove");
        await InitAsync("--agents", "mill-2");

        Assert.Equal(["controller", "mill-1", "operator", "plug-1", "plug-2", "shift", "mill-2"], Users());
        Assert.All(["mill-1", "mill-2"], agent =>
            Assert.Equal(["topic read tele/+/SENSOR", "topic read hall/Saw 1/#"], RulesOf(agent)[^2..])
        );
        Assert.Equal((passwords, configuration), (Read("broker", "passwords"), Read("broker", "mosquitto.conf")));
    }

    [Fact]
    public async Task The_right_to_ask_for_rebirths_stays_until_it_is_removed()
    {
        const string Commands = "spBv1.0/dairy/NCMD/+";
        await InitAsync(s_whole);

        await AclAsync("--agents", "mill-1", "--rebirth", Commands);
        await InitAsync("--agents", "mill-2");
        Assert.All(["mill-1", "mill-2"], agent => Assert.Contains($"topic write {Commands}", RulesOf(agent)));

        await InitAsync("--remove", Commands);
        Assert.DoesNotContain("NCMD", Read("broker", "acl"), StringComparison.Ordinal);
        Assert.DoesNotContain("rebirth", Read(".", "members.json"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Rights_for_another_broker_have_the_members_of_the_policys_folder()
    {
        await InitAsync(s_whole);

        var outcome = await Outcome.OfAsync(
            "topology",
            "acl",
            "--agents",
            "mill-1",
            "--policy",
            _folder["fleet", "policy.json"],
            "--broker-type",
            "emqx"
        );

        Assert.Contains("""{allow, {username, "plug-2"}, publish, ["tele/plug-2/#"]}.""", outcome.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_first_sensor_of_a_fleet_needs_a_restart_and_a_filter_for_the_agents()
    {
        await InitAsync("--agents", "mill-1");
        await File.WriteAllTextAsync(Rights, "user mill-1\ntopic read only/this\n", TestContext.Current.CancellationToken);

        var first = await InitAsync("--sensors", "plug-1", "--sensor-topics", "tele/%u/#", "--sensor-broker", "mqtt://localhost");
        var second = await InitAsync("--telemetry", "tele/#");

        Assert.Contains("Stop mosquitto and start it again", first, StringComparison.Ordinal);
        Assert.Contains("no agent may read what plug-1 sends", first, StringComparison.Ordinal);
        Assert.DoesNotContain("no agent may read", second, StringComparison.Ordinal);
        Assert.Equal(["topic read tele/#", "topic read only/this"], RulesOf("mill-1"));
        Assert.EndsWith("\nlistener 1883 127.0.0.1\npassword_file passwords\n", Read("broker", "mosquitto.conf"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_sensor_that_is_named_again_gets_its_new_topics_and_password()
    {
        await InitAsync(s_whole);
        await File.WriteAllTextAsync(_folder["fleet", "plug-1", "password"], "chosen\n", TestContext.Current.CancellationToken);

        await InitAsync("--sensors", "plug-1", "--sensor-topics", "tele/A1/#");

        Assert.Equal(["topic write tele/A1/#", "topic read tele/A1/#"], RulesOf("plug-1"));
        Assert.True(LogsIn("plug-1", "chosen"));
    }

    [Fact]
    public async Task Removed_members_lose_rights_and_logins_and_do_not_return()
    {
        await InitAsync(s_whole);
        var password = Read("plug-1", "password").TrimEnd();

        await InitAsync("--remove", "plug-1", "--remove", "shift", "--remove", "tele/+/SENSOR");
        Assert.Equal(["controller", "mill-1", "operator", "plug-2"], Users());
        Assert.DoesNotContain("topic read tele/+/SENSOR", RulesOf("mill-1"));
        await AclAsync("--agents", "mill-1");

        Assert.Equal(["controller", "mill-1", "operator", "plug-2"], Users());
        Assert.False(LogsIn("plug-1", password));
        Assert.True(LogsIn("plug-2", Read("plug-2", "password").TrimEnd()));
    }

    [Theory]
    [InlineData("has no topics", "--sensors", "plug-3")]
    [InlineData("belongs to sensors", "--sensor-topics", "a/#")]
    [InlineData("own topics", "--sensors", "plug-3", "--sensor-topics", "flameedge/live/#")]
    [InlineData("whole level", "--telemetry", "tele/plug-+/SENSOR")]
    [InlineData("spBv1.0/GROUP/NCMD/+", "--rebirth", "spBv1.0/#")]
    [InlineData("drops a space", "--telemetry", "tele/plug ")]
    [InlineData("is named twice", "--sensors", "mill-1", "--sensor-topics", "a/#")]
    [InlineData("cannot be a user", "--sensors", "../x", "--sensor-topics", "a/#")]
    [InlineData("choose another name", "--people", "identity")]
    [InlineData("requires certificates", "--sensor-broker", "mqtts://localhost:8883")]
    [InlineData("port 8884 with TLS", "--sensor-broker", "mqtt://localhost:8884")]
    [InlineData("certificate is for localhost", "--sensor-broker", "mqtts://127.0.0.1:8885")]
    [InlineData("no such sensor", "--remove", "mill-1")]
    public async Task A_wrong_member_is_refused_before_a_file_is_written(string message, params string[] arguments)
    {
        await InitAsync(s_whole);
        var before = Texts();

        (await CallAsync(arguments)).IsRefusal(ExitCode.BadJob, message);

        Assert.Equal(before, Texts());
    }

    [Theory]
    [InlineData("members.json", "{ \"sensor\": {} }", "members.json cannot be read")]
    [InlineData("members.json", "{ \"sensors\": { \"a\": null } }", "members.json cannot be read")]
    [InlineData("members.json", "{ \"people\": [null] }", "members.json cannot be read")]
    [InlineData("broker/acl", "user mill-1\ntopic read a/b+\n", "would reject the line")]
    [InlineData("broker/mosquitto.conf", "per_listener_settings true\nlistener 8883\n", "per_listener_settings")]
    public async Task A_file_that_was_edited_wrongly_is_named(string file, string text, string message)
    {
        await InitAsync(s_whole);
        await File.WriteAllTextAsync(_folder["fleet", file], text, TestContext.Current.CancellationToken);

        (await CallAsync("--agents", "mill-2")).IsRefusal(ExitCode.BadJob, message);
    }

    private string Read(string member, string file) => File.ReadAllText(_folder["fleet", member, file]);

    private bool LogsIn(string user, string password) =>
        new PasswordBook(_folder["fleet", "broker", "passwords"]).IsRight(user, Encoding.UTF8.GetBytes(password));

    private string[] Texts() =>
        [
            .. Directory
                .EnumerateFiles(_folder["fleet"], "*", SearchOption.AllDirectories)
                .Order(StringComparer.Ordinal)
                .Select(File.ReadAllText),
        ];

    private string[] Users() =>
        [
            .. File.ReadLines(Rights)
                .Where(static line => line.StartsWith("user ", StringComparison.Ordinal))
                .Select(static line => line.Split(' ')[1]),
        ];

    private string[] RulesOf(string user) =>
        [.. File.ReadLines(Rights).SkipWhile(line => line != $"user {user}").Skip(1).TakeWhile(static line => line.Length > 0)];

    private Task<Outcome> CallAsync(params string[] arguments) =>
        Outcome.OfAsync(["fleet", "init", "--folder", _folder["fleet"], "--broker", "mqtts://localhost", .. arguments]);

    private async Task<string> InitAsync(params string[] arguments)
    {
        var outcome = await CallAsync(arguments);
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Error);
        return outcome.Output;
    }

    private async Task AclAsync(params string[] arguments)
    {
        var outcome = await Outcome.OfAsync(["topology", "acl", "--broker-type", "mosquitto", "--out", Rights, .. arguments]);
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Error);
    }
}
