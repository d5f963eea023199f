using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>The files of a new fleet, and of one that grows.</summary>
public sealed class FleetInitTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("mqtts://broker.plant.local", "listener 8883")]
    [InlineData("mqtts://localhost:8884", "listener 8884 127.0.0.1")]
    [InlineData("mqtts://[::1]:8884", "listener 8884 ::1")]
    public async Task The_broker_listens_where_the_fleet_looks_for_it_and_nowhere_else(string broker, string line)
    {
        await InitAsync("--broker", broker, "--agents", "press-1");

        Assert.Equal(
            line,
            Assert.Single(File.ReadLines(_folder["fleet", "broker", "mosquitto.conf"]), found =>
                found.StartsWith("listener", StringComparison.Ordinal)
            )
        );
    }

    [Fact]
    public async Task A_new_fleet_is_reminded_to_renew_its_certificates()
    {
        var outcome = await Outcome.OfAsync([
            "fleet",
            "init",
            "--folder",
            _folder["fleet"],
            "--broker",
            "mqtts://localhost",
            "--agents",
            "a",
        ]);

        Assert.Matches("end in 30 days.*flame-edge identity renew", outcome.Output);
    }

    [Fact]
    public async Task A_device_more_leaves_the_others_and_their_settings_as_they_are()
    {
        await InitAsync("--broker", "mqtts://localhost", "--agents", "press-1", "--controllers", "boss");
        File.WriteAllText(_folder["fleet", "press-1", "agent.json"], "{}");
        var key = File.ReadAllText(_folder["fleet", "press-1", "press-1.key"]);

        await InitAsync("--broker", "mqtts://localhost", "--agents", "press-2");

        Assert.Equal(["boss", "operator", "press-1", "press-2"], Users());
        Assert.Equal(
            ("{}", key),
            (File.ReadAllText(_folder["fleet", "press-1", "agent.json"]), File.ReadAllText(_folder["fleet", "press-1", "press-1.key"]))
        );
    }

    [Fact]
    public async Task A_second_call_touches_no_file_that_a_running_member_watches()
    {
        await InitAsync("--broker", "mqtts://localhost", "--agents", "press-1");
        var past = new DateTime(2020, 1, 1, 0, 0, 0, DateTimeKind.Utc);
        string[] files = [.. Directory.GetFiles(_folder["fleet", "press-1"]), .. Directory.GetFiles(_folder["fleet", "controller"])];
        Array.ForEach(files, file => File.SetLastWriteTimeUtc(file, past));

        await InitAsync("--broker", "mqtts://localhost", "--agents", "press-2");

        Assert.Equal([past], files.Select(File.GetLastWriteTimeUtc).Distinct());
    }

    [Fact]
    public async Task What_the_owner_wrote_into_a_policy_stays_there()
    {
        await InitAsync("--broker", "mqtts://localhost", "--agents", "press-1,press-2");
        File.WriteAllText(_folder["fleet", "press-1", "policy.json"], """{ "jobs": ["plant-*"], "controllers": ["controller"] }""");
        File.WriteAllText(
            _folder["fleet", "policy.json"],
            File.ReadAllText(_folder["fleet", "policy.json"]).Replace("{", "{ \"requireSigned\": true,", StringComparison.Ordinal)
        );

        await InitAsync("--broker", "mqtts://localhost", "--operators", "desk");

        Assert.Contains("plant-*", File.ReadAllText(_folder["fleet", "press-1", "policy.json"]), StringComparison.Ordinal);
        Assert.All(["press-1", "press-2", "desk"], name =>
            Assert.Matches("(?s)requireSigned.*\"desk\"|\"desk\".*requireSigned", File.ReadAllText(_folder["fleet", name, "policy.json"]))
        );
    }

    [Fact]
    public async Task A_device_that_was_retired_gets_no_rights_again()
    {
        await InitAsync("--broker", "mqtts://localhost", "--agents", "press-1,press-2");
        Mqtt.Identity.PrivateAuthority.Open(_folder["fleet", "identity"], TimeProvider.System).Retire("press-2");

        await InitAsync("--broker", "mqtts://localhost");

        Assert.Equal(["controller", "operator", "press-1"], Users());
    }

    [Fact]
    public async Task Rights_that_the_owner_changed_stay_as_they_are()
    {
        await InitAsync("--broker", "mqtts://localhost", "--agents", "press-1");
        var file = _folder["fleet", "broker", "acl"];
        var narrow = "user press-1\ntopic read only/this\n\n# Für die Halle\nuser meter\ntopic read flameedge/fleet/+/metrics\n";
        File.WriteAllText(file, narrow);

        await InitAsync("--broker", "mqtts://localhost", "--agents", "press-2");
        var grown = File.ReadAllText(file);
        await InitAsync("--broker", "mqtts://localhost");

        Assert.StartsWith(narrow, grown, StringComparison.Ordinal);
        Assert.Equal(["press-1", "meter", "controller", "operator", "press-2"], Users());
        Assert.Equal(grown, File.ReadAllText(file));
    }

    [Theory]
    [InlineData("job/+/+/state", "here/+/+/+/+/+", "data/+/+/+/+/+/+")]
    [InlineData("job/wear/+/state", "here/wear/param/east/+/+", "data/wear/spec/default/+/+/agent", "data/wear/param/+/+/+/+")]
    public async Task The_rules_of_an_older_release_are_replaced_also_for_a_gateway_whose_folder_has_moved(params string[] ofAgents)
    {
        await InitAsync("--broker", "mqtts://localhost", "--agents", "press-1,press-2");
        Directory.Delete(_folder["fleet", "press-2"], recursive: true);
        var file = _folder["fleet", "broker", "acl"];
        File.AppendAllText(file, "\ntopic read plant/+/data\nuser meter\ntopic read flameedge/data/+/+/+/+/+/+\n");
        var wanted = File.ReadAllLines(file);
        File.WriteAllLines(
            file,
            wanted.SelectMany(line => Former(line)?.Select(static filter => $"topic read flameedge/{filter}") ?? [line])
        );

        await InitAsync("--broker", "mqtts://localhost");

        Assert.Equal(ByUser(wanted), ByUser(File.ReadAllLines(file)));

        string[]? Former(string line) =>
            line.Split('/') switch
            {
                ["topic read flameedge", "data", _, "spec", _, _, "controller", _] =>
                [
                    "data/+/spec/default/+/+/controller",
                    "data/+/spec/default/+/+/controller_0",
                    "data/_controllers/#",
                ],
                ["topic read flameedge", "data", _, "spec", ..] => ["data/+/spec/default/+/+/agent", "data/+/spec/default/+/+/operator_0"],
                ["topic read flameedge", "data", .., "_all", _] => ofAgents,
                ["topic read flameedge", "data" or "here", ..] when line.Contains("press", StringComparison.Ordinal) => [],
                _ => null,
            };

        static IEnumerable<string> ByUser(string[] lines) =>
            string.Join('\n', lines)
                .Split("\nuser ")
                .Select(static part =>
                    string.Join('\n', part.Split('\n', StringSplitOptions.RemoveEmptyEntries).Order(StringComparer.Ordinal))
                );
    }

    [Fact]
    public async Task Who_is_taken_off_the_policy_loses_the_rights_of_a_controller()
    {
        await InitAsync("--broker", "mqtts://localhost", "--agents", "press-1", "--controllers", "boss,chief");
        var policy = File.ReadAllText(_folder["fleet", "policy.json"]);
        File.WriteAllText(_folder["fleet", "policy.json"], policy.Replace("\"chief\"", "\"boss\"", StringComparison.Ordinal));

        await InitAsync("--broker", "mqtts://localhost");

        Assert.Equal(["boss", "operator", "press-1"], Users());
    }

    [Theory]
    [InlineData("mqtts://localhost:9999", "listens on port 8884, not on 9999")]
    [InlineData("mqtts://localhost", "listens on port 8884, not on 8883")]
    [InlineData("mqtts://127.0.0.1:8884", "is for localhost, not for 127.0.0.1")]
    public async Task An_address_at_which_the_fleets_broker_is_not_is_refused(string broker, string message)
    {
        await InitAsync("--broker", "mqtts://localhost:8884", "--agents", "press-1");
        var before = Texts();

        (await Outcome.OfAsync("fleet", "init", "--folder", _folder["fleet"], "--broker", broker, "--agents", "press-2")).IsRefusal(
            ExitCode.BadJob,
            message
        );

        Assert.Equal(before, Texts());
    }

    [Fact]
    public async Task A_retired_device_is_refused_before_a_file_is_written_and_returns_once_it_is_taken_back()
    {
        await InitAsync("--broker", "mqtts://localhost", "--agents", "press-1,press-2");
        var authority = Mqtt.Identity.PrivateAuthority.Open(_folder["fleet", "identity"], TimeProvider.System);
        authority.Retire("press-2");
        await InitAsync("--broker", "mqtts://localhost");
        var before = Texts();

        foreach (var part in (string[])["--agents", "--controllers", "--operators"])
        {
            (
                await Outcome.OfAsync("fleet", "init", "--folder", _folder["fleet"], "--broker", "mqtts://localhost", part, "press-2")
            ).IsRefusal(ExitCode.BadState, "press-2 was retired");
        }

        Assert.Equal(before, Texts());
        authority.TakeBack("press-2");
        await InitAsync("--broker", "mqtts://localhost", "--agents", "press-2");
        Assert.Equal(["controller", "operator", "press-1", "press-2"], Users());
    }

    [Theory]
    [InlineData("mqtt://localhost", "press-1", "has no TLS")]
    [InlineData("mqtts://localhost", "", "a fleet needs agents")]
    [InlineData("mqtts://localhost", "operator", "is named twice")]
    [InlineData("mqtts://localhost", "broker", "choose another name")]
    [InlineData("mqtts://localhost", "Press 1", "cannot be a user")]
    public async Task What_cannot_be_a_fleet_is_refused_before_a_file_is_written(string broker, string agents, string message)
    {
        (await Outcome.OfAsync("fleet", "init", "--folder", _folder["fleet"], "--broker", broker, "--agents", agents)).IsRefusal(
            ExitCode.BadJob,
            message
        );

        Assert.False(Directory.Exists(_folder["fleet"]));
    }

    private SortedDictionary<string, string> Texts() =>
        new(
            Directory.EnumerateFiles(_folder["fleet"], "*", SearchOption.AllDirectories).ToDictionary(file => file, File.ReadAllText),
            StringComparer.Ordinal
        );

    private string[] Users() =>
        [
            .. File.ReadLines(_folder["fleet", "broker", "acl"])
                .Where(line => line.StartsWith("user ", StringComparison.Ordinal))
                .Select(line => line["user ".Length..]),
        ];

    private async Task InitAsync(params string[] arguments)
    {
        var outcome = await Outcome.OfAsync(["fleet", "init", "--folder", _folder["fleet"], .. arguments]);
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Error);
    }
}
