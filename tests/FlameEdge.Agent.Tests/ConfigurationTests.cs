using System.Text;
using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Serving;
using FlameEdge.Control.Fleet;
using FlameEdge.Models.Loading;
using FlameEdge.Running;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Tests;

/// <summary>Where an agent's settings come from, and what may not come from afar.</summary>
public sealed class ConfigurationTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(0x00, 0)]
    [InlineData(0x00, 64)]
    [InlineData(0xFF, 64)]
    public void A_damaged_policy_is_refused(byte filling, int bytes)
    {
        File.WriteAllBytes(_folder["policy.json"], [.. Enumerable.Repeat(filling, bytes)]);

        Assert.Throws<Diagnostics.TopologyException>(() => AgentPolicy.Read(_folder["policy.json"]));
    }

    [Theory]
    [InlineData("FLAMEEDGE_BROKER", 1)]
    [InlineData("FLAMEEDGE_BROKER FLAMEEDGE_AGENT_BROKER__URL", 0)]
    [InlineData("OTHER", 0)]
    public void An_agent_with_its_default_broker_warns_about_the_variable_of_the_tool(string names, int count)
    {
        var sources = new ConfigSources
        {
            File = _folder["agent.json"],
            Content = [.. "{}"u8],
            Environment = names.Split(' ').Select(static name => KeyValuePair.Create(name, "mqtt://plant")),
        };

        var warnings = sources.UnusedBy(sources.Read()).ToList();

        Assert.Equal(count, warnings.Count);
        Assert.All(warnings, static line => Assert.Matches("FLAMEEDGE_BROKER.*mqtt://localhost:1883.*--broker", line));
    }

    [Fact]
    public void Each_layer_stands_above_the_one_before_and_says_where_its_value_stands()
    {
        File.WriteAllText(
            _folder["agent.json"],
            """{ "name": "file", "prefix": "file", "broker": { "url": "mqtt://file:1", "user": "file" }, "limits": { "threads": 1 } }"""
        );
        Directory.CreateDirectory(_folder["agent.d"]);
        File.WriteAllText(_folder["agent.d", "10-a.json"], """{ "prefix": "first", "broker": { "url": "mqtt://first:1" } }""");
        File.WriteAllText(_folder["agent.d", "20-b.json"], """{ "broker": { "url": "mqtt://second:1" } }""");

        var read = Read(
            [
                KeyValuePair.Create("FLAMEEDGE_AGENT_BROKER__URL", "mqtt://variable:1"),
                KeyValuePair.Create("FLAMEEDGE_LIMITS__THREADS", "2"),
            ],
            ("limits.threads", "3", "--set limits.threads")
        );
        var topic = TopicConfiguration.Of(
            read,
            read,
            new AgentPolicy(),
            """{ "limits": { "threads": 4 }, "labels": { "site": "north" } }"""u8.ToArray()
        );

        Assert.Empty(read.Problems);
        var settings = read.Settings;
        var broker = read.Settings.Broker;
        Assert.Equal(("file", "first", "file", 3), (settings.Name, settings.Prefix, broker.User, settings.Limits.Threads));
        Assert.Equal("mqtt://variable:1", broker.Url.ToString());
        Assert.Equal(("drop-in", _folder["agent.d", "10-a.json"] + ":1:13"), (read.Values["prefix"].Layer, read.Values["prefix"].Place));
        Assert.Equal(("environment", "FLAMEEDGE_AGENT_BROKER__URL"), (read.Values["broker.url"].Layer, read.Values["broker.url"].Place));
        Assert.Equal((4, "north"), (topic.Configuration.Settings.Limits.Threads, topic.Configuration.Settings.Labels["site"]));
        Assert.Equal(["limits.threads"], topic.Report.NeedsRestart);
        Assert.Empty(topic.Report.Refused);
    }

    [Theory]
    [InlineData("""{ "broker": { "url": "mqtt://a" } }""", false, 10)]
    [InlineData("""{ "broker": { "url": "mqtt://a,mqtt://b" } }""", true, 4)]
    [InlineData("""{ "broker": { "cluster": true } }""", true, 4)]
    [InlineData("""{ "broker": { "cluster": true, "keepAliveSeconds": 7 } }""", true, 7)]
    [InlineData("""{ "broker": { "cluster": true }, "limits": { "isMetered": true } }""", true, 10)]
    public void A_list_or_a_key_makes_a_cluster_whose_loss_is_noticed_sooner(string file, bool isCluster, int keepAlive)
    {
        File.WriteAllText(_folder["agent.json"], file);
        HardwareFacts hardware = new()
        {
            Architecture = "x64",
            Cores = 1,
            MemoryBytes = 1,
            FreeStorageBytes = 1,
        };
        var read = Read([]);

        var options = new AgentParts(HostParts.With(new(), []), new(), null, hardware).MqttOf(read.Settings);

        Assert.Empty(read.Problems);
        Assert.Equal((isCluster, keepAlive), (options.IsCluster, (int)options.KeepAlive.TotalSeconds));
    }

    [Fact]
    public void Where_peers_connect_is_read()
    {
        File.WriteAllText(
            _folder["agent.json"],
            """{ "peer": { "listen": "0.0.0.0", "announce": "gw.example:47000", "ports": "47000-47009" } }"""
        );

        var peer = Read([]).Settings.Peer;

        Assert.Equal(
            ("0.0.0.0", "gw.example:47000", 47000, 47009),
            (peer.Listen?.ToString(), peer.Announce, peer.FirstPort, peer.LastPort)
        );
    }

    [Fact]
    public void Values_mean_what_people_mean()
    {
        File.WriteAllText(
            _folder["agent.json"],
            """{ "broker": { "url": "press:1884", "passwordFile": "~/password" },"""
                + """ "limits": { "isMetered": "True", "threads": 2.0, "power": "Solar" }, "logLevel": "Warning" }"""
        );

        var settings = Read([]).Settings;

        var home = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);
        Assert.Equal("mqtt://press:1884", $"{settings.Broker.Url}");
        Assert.Equal(Path.Combine(home, "password"), settings.Broker.PasswordFile);
        Assert.Equal(
            (true, 2, "solar", Microsoft.Extensions.Logging.LogLevel.Warning),
            (settings.Limits.IsMetered, settings.Limits.Threads, settings.Limits.Power, settings.LogLevel)
        );
    }

    [Theory]
    [InlineData("""{ "brokr": { "url": "mqtt://x" } }""", "there is no key 'brokr'")]
    [InlineData("""{ "broker": "mqtt://x" }""", "'broker' must be a mapping with url, ")]
    [InlineData("""{ "broker": { "ur": "mqtt://x" } }""", "did you mean 'broker.url'")]
    [InlineData("""{ "sensorBroker": { "url": "mqtt://user:secret@x" } }""", "sensorBroker.passwordFile")]
    [InlineData("""{ "sensorBroker": { "user": "a" } }""", "add sensorBroker.url")]
    [InlineData("""{ "sensorBroker": { "url": "mqtt://x", "caFile": "ca.pem" } }""", "without TLS")]
    [InlineData("""{ "broker": { "url": "mqtt://user:secret@x" } }""", "broker.passwordFile")]
    [InlineData("""{ "limits": { "threads": "many" } }""", "limits.threads is 'many', but must be a whole number from 1 to 1024")]
    [InlineData("""{ "limits": { "trainingWindows": ["22-06"] } }""", "such as \"22:00-06:00\"")]
    [InlineData("""{ "name": "Not a name" }""", "1 to 36 of a-z")]
    [InlineData("""{ "peer": { "listen": "everywhere" } }""", "peer.listen is 'everywhere', but must be an address")]
    [InlineData("""{ "peer": { "ports": "47009-47000" } }""", "or a range such as 47000-47009")]
    [InlineData("""{ "datasets": [{ "nam": "d" }] }""", "unknown key 'nam'")]
    [InlineData("""{ "name": """, "malformed JSON")]
    public void What_cannot_be_is_one_clear_line(string text, string says)
    {
        File.WriteAllText(_folder["agent.json"], text);

        Assert.Contains(Read([]).Problems, problem =>
            problem.Message.Contains(says, StringComparison.Ordinal)
            && problem.Message.Contains("agent.json", StringComparison.Ordinal) | text.Contains("nam\"", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("""{ "name": "other", "labels": { "a": "b" } }""", "name", "only the gateway itself")]
    [InlineData("""{ "sensorBroker": { "url": "mqtt://x" }, "labels": { "a": "b" } }""", "sensorBroker.url", "only the gateway")]
    [InlineData("""{ "broker": { "url": "mqtt://evil" }, "labels": { "a": "b" } }""", "broker.url", "only the gateway itself")]
    [InlineData("""{ "limits": { "threads": 0 }, "labels": { "a": "b" } }""", "limits.threads", "must be a whole number")]
    [InlineData("""{ "logLevel": "debug", "labels": { "a": "b" } }""", "logLevel", "policy")]
    [InlineData("""{ "nonsense": 1, "labels": { "a": "b" } }""", "nonsense", "there is no key")]
    public void A_key_that_may_not_come_from_afar_is_refused_with_its_reason_and_the_rest_is_kept(string topic, string key, string says)
    {
        var local = Read([]);

        var (configuration, report) = TopicConfiguration.Of(
            local,
            local,
            new AgentPolicy { ConfigKeys = ["labels.*", "limits.*"] },
            Encoding.UTF8.GetBytes(topic)
        );

        var refused = Assert.Single(report.Refused);
        Assert.Equal(key, refused.Key);
        Assert.Contains(says, refused.Why, StringComparison.Ordinal);
        Assert.Equal("b", configuration.Settings.Labels["a"]);
        Assert.Equal(16, report.Hash.Length);
        Assert.Empty(configuration.Problems);
    }

    [Theory]
    [InlineData("../home/rows.csv")]
    [InlineData("link.csv")]
    [InlineData("folder/rows.csv")]
    [InlineData(null)]
    public void Datasets_outside_the_data_folder_are_the_devices_own_matter(string? name)
    {
        // Null stands for an absolute path, which no attribute can hold.
        var path = name ?? _folder["home", "rows.csv"];
        Directory.CreateDirectory(_folder["data"]);
        Directory.CreateDirectory(_folder["home"]);
        File.WriteAllText(_folder["home", "rows.csv"], "x,y\n1,0\n2,1\n");
        File.WriteAllText(_folder["data", "rows.csv"], "x,y\n1,0\n");
        File.CreateSymbolicLink(_folder["data", "link.csv"], _folder["home", "rows.csv"]);
        Directory.CreateSymbolicLink(_folder["data", "folder"], _folder["home"]);
        File.WriteAllText(
            _folder["agent.json"],
            $$"""{ "data": "{{_folder["data"]}}", "datasets": [{ "name": "own", "path": "{{path}}", "label": "y" }] }"""
        );
        var local = Read([]);

        var allowed = TopicConfiguration.Of(
            local,
            local,
            new AgentPolicy(),
            """{ "datasets": [{ "name": "d", "path": "rows.csv", "label": "y" }] }"""u8.ToArray()
        );
        var (configuration, report) = TopicConfiguration.Of(
            local,
            local,
            new AgentPolicy(),
            Encoding.UTF8.GetBytes($$"""{ "datasets": [{ "name": "d", "path": "{{path}}", "label": "y" }], "labels": { "a": "b" } }""")
        );

        Assert.Empty(allowed.Report.Refused);
        Assert.Equal(1, RowsOf(Assert.Single(allowed.Configuration.Settings.Datasets).Value));
        var refused = Assert.Single(report.Refused);
        Assert.Equal("datasets", refused.Key);
        Assert.Contains("outside the gateway's data folder", refused.Why, StringComparison.Ordinal);
        Assert.Equal("b", configuration.Settings.Labels["a"]);
        Assert.Equal(
            ("own", 2),
            (Assert.Single(configuration.Settings.Datasets).Key.Value, RowsOf(configuration.Settings.Datasets[new("own")]))
        );
    }

    [Fact]
    public void A_dataset_from_afar_is_judged_again_when_it_is_read()
    {
        Directory.CreateDirectory(_folder["data"]);
        File.WriteAllText(_folder["secret.csv"], "x,y\n1,0\n");
        var local = Read([], ("data", _folder["data"], "--data"));
        var dataset = Assert
            .Single(
                TopicConfiguration
                    .Of(
                        local,
                        local,
                        new AgentPolicy(),
                        """{ "datasets": [{ "name": "d", "path": "later.csv", "label": "y" }] }"""u8.ToArray()
                    )
                    .Configuration.Settings.Datasets
            )
            .Value;

        File.CreateSymbolicLink(_folder["data", "later.csv"], _folder["secret.csv"]);

        Assert.Contains(
            "a link leads out of it",
            Assert.Throws<Diagnostics.DatasetException>(() => RowsOf(dataset)).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_topic_that_was_taken_down_leaves_the_local_configuration()
    {
        var local = Read([], ("labels.site", "south", "--set"));

        var (configuration, report) = TopicConfiguration.Of(local, local, new AgentPolicy(), ReadOnlyMemory<byte>.Empty);

        Assert.Equal(("south", ""), (configuration.Settings.Labels["site"], report.Hash));
    }

    [Fact]
    public void A_policy_narrows_and_never_widens()
    {
        File.WriteAllText(_folder["policy.json"], """{ "programs": ["train*"], "most": { "threads": 2, "memoryBytes": 100000000 } }""");
        var hardware = new HardwareFacts
        {
            Architecture = "x64",
            Cores = 8,
            MemoryBytes = 50_000_000,
            FreeStorageBytes = 1,
        };
        var settings = Read([], ("limits.threads", "6", "--set"), ("limits.dailyBytes", "1000", "--set")).Settings;

        var birth = new AgentParts(HostParts.Of(null, null), AgentPolicy.Read(_folder["policy.json"]), null, hardware)
            .FactsOf(settings, null, new Dictionary<DatasetId, int> { [new("vibration")] = 70 })
            .Birth;

        Assert.Equal((2, 50_000_000L, 1000L), (birth.Limits.Threads, birth.Limits.MemoryBytes, birth.Limits.DailyBytes));
        Assert.Equal(["trainer"], birth.Programs);
        Assert.Equal((new DatasetOnBoard("vibration", 70), 1), (Assert.Single(birth.Datasets), birth.DatasetCount));
    }

    [Theory]
    [InlineData("false", null, true)]
    [InlineData("true", null, false)]
    [InlineData("false", false, false)]
    public void Log_lines_stay_on_a_metered_device_and_on_one_without_history(string isMetered, bool? history, bool isSent)
    {
        var hardware = new HardwareFacts
        {
            Architecture = "x64",
            Cores = 1,
            MemoryBytes = 1,
            FreeStorageBytes = 1,
        };
        var log = new RecentLog(TimeProvider.System);
        log.Add("heat is no number");
        log.TryRenew();
        var parts = new AgentParts(HostParts.Of(null, null), new() { History = history }, null, hardware) { Log = log };

        var facts = parts.FactsOf(Read([], ("limits.isMetered", isMetered, "--set")).Settings, null, new Dictionary<DatasetId, int>());

        Assert.Equal(isSent ? "heat is no number" : null, facts.Birth.Log?.Single().Text);
    }

    [Fact]
    public void A_policy_with_a_key_nobody_knows_is_no_policy()
    {
        File.WriteAllText(_folder["policy.json"], """{ "program": ["trainer"] }""");

        Assert.Contains(
            "unknown key 'program'; known are programs, jobs, controllers, operators, requireSigned, "
                + "most, configKeys, history, leastRows (did you mean 'programs'?)",
            Assert.Throws<Diagnostics.TopologyException>(() => AgentPolicy.Read(_folder["policy.json"])).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Datasets_are_declared_as_in_job_files()
    {
        File.WriteAllText(
            _folder["agent.json"],
            $$"""{ "data": "{{_folder.Path}}", "datasets": [{ "name": "line-1", "path": "rows.csv", "label": "y" }] }"""
        );

        var read = Read([]);

        Assert.Empty(read.Problems);
        Assert.Equal([_folder["rows.csv"]], read.Settings.Datasets[new DatasetId("line-1")].Source!.Paths);
    }

    [Fact]
    public async Task Explain_says_of_every_key_where_it_comes_from()
    {
        File.WriteAllText(_folder["agent.json"], """{ "broker": { "passwordFile": "secrets/password" } }""");
        using var output = new StringWriter();
        using var error = new StringWriter();

        var code = await AgentHost.RunAsync(
            ["config", "explain", "--config", _folder["agent.json"], "--name", "edge-1", "--state", _folder["state"]],
            null,
            null,
            output,
            error,
            TestContext.Current.CancellationToken
        );

        Assert.Equal((ExitCode.Ok, ""), (code, error.ToString()));
        Assert.Matches($@"(?m)^broker\.passwordFile +secrets/password +file {_folder["agent.json"]}:1:\d+\r?$", output.ToString());
        Assert.Matches(@"(?m)^name +edge-1 +command line --name\r?$", output.ToString());
        Assert.Matches(@"(?m)^prefix +flameedge +default\r?$", output.ToString());
    }

    private static int RowsOf(DatasetSpec dataset) => new DatasetLoader().Load(dataset).Count;

    private AgentConfiguration Read(
        IEnumerable<KeyValuePair<string, string>> variables,
        params (string Key, string Text, string Place)[] options
    )
    {
        if (!File.Exists(_folder["agent.json"]))
        {
            File.WriteAllText(_folder["agent.json"], "{}");
        }

        return new ConfigSources
        {
            File = _folder["agent.json"],
            Environment = variables,
            CommandLine = options,
        }.Read();
    }
}
