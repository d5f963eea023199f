using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>A controller <c>boss</c> and an agent <c>press-1</c> with one policy, at a broker that lets anybody write anything: what holds here holds without the broker's help.</summary>
internal sealed class RuledFleet : IAsyncDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly CancellationTokenSource stopping = new();
    private readonly ConcurrentQueue<(string Topic, string Text)> heard = [];
    private BrokerProcess? broker;
    private readonly string? profile;
    private readonly bool isSigned;
    private readonly TestOutput output = new();
    private MqttSession? forger;
    private Task watching = Task.CompletedTask;
    private Task<int> agent = Task.FromResult(0);

    private RuledFleet(string? profile, bool isSigned) {
this.profile = profile;
this.isSigned = isSigned;
}

    /// <summary>The controller's exit code, once it has ended.</summary>
    public Task<int> Controller { get; private set; } = Task.FromResult(0);

    /// <summary>All messages so far, as an observer has them.</summary>
    public IReadOnlyCollection<(string Topic, string Text)> Heard => heard;

    private string Url => $"{(isSigned ? "mqtts://localhost" : "mqtt://127.0.0.1")}:{broker!.Port}"; // not null: it is started

    /// <summary>Starts a fleet at a broker without TLS.</summary>
    public static async Task<RuledFleet> StartAsync(BrokerProcess broker, string? profile = null)
    {
        var fleet = new RuledFleet(profile is null ? null : Path.Combine(SharedData.RepositoryRoot, "brokers", profile, "profile.json"), isSigned: false) { broker = broker };
        await fleet.StartAsync();
        return fleet;
    }

    /// <summary>Starts a fleet whose policy requires signatures, at a mosquitto that asks nobody for a certificate.</summary>
    public static async Task<RuledFleet> StartSignedAsync()
    {
        var fleet = new RuledFleet(profile: null, isSigned: true);
        await Outcome.OfAsync("identity", "init", "--folder", fleet.folder["identity"]);
        await Outcome.OfAsync("identity", "issue", "broker", "--server", "--san", "localhost", "--folder", fleet.folder["identity"]);
        foreach (var name in new[] { "boss", "desk", "press-1" })
        {
            await Outcome.OfAsync("identity", "issue", name, "--folder", fleet.folder["identity"]);
        }

        fleet.broker = await Mosquitto.StartAsync(new MosquittoSetup { Tls = new(fleet.folder["identity", "ca.pem"], fleet.Identity("broker.pem"), fleet.Identity("broker.key")) });
        await fleet.StartAsync();
        return fleet;
    }

    /// <summary>Runs a verb of the tool as the operator <c>desk</c>.</summary>
    public Task<Outcome> AskAsync(params string[] args) => Outcome.OfAsync([.. args, "--broker", Url, "--name", "desk", "--controller", "boss", "--policy", folder["policy.json"], .. Profile("--broker-profile"), .. Files("desk")]);

    /// <summary>Signs a message with the tool, as somebody who uses another MQTT client does.</summary>
    public async Task<string> SignAsync(string name, string topic, string text)
    {
        var start = new ProcessStartInfo("dotnet", [Path.Combine(AppContext.BaseDirectory, "flame-edge.dll"), "identity", "sign", "--topic", topic, "--cert-file", Identity($"{name}.pem"), "--key-file", Identity($"{name}.key")])
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
        using var tool = Process.Start(start)!; // not null: it is no document
        await tool.StandardInput.WriteAsync(text);
        tool.StandardInput.Close();
        var message = await tool.StandardOutput.ReadToEndAsync(stopping.Token);
        await tool.WaitForExitAsync(stopping.Token);
        Assert.Equal(0, tool.ExitCode);
        return message;
    }

    /// <summary>Sends a message in anybody's name.</summary>
    public Task ForgeAsync(string topic, string text, bool isRetained) => forger!.PublishAsync($"flameedge/{topic}", Encoding.UTF8.GetBytes(text), isRetained, stopping.Token); // not null: it is started

    /// <summary>Waits for a message.</summary>
    public Task<string> HearAsync(string topic, string part) => HearAsync(topic, text => text.Contains(part, StringComparison.Ordinal), part);

    /// <summary>Waits until the controller has read everything that was sent before.</summary>
    public async Task SettleAsync()
    {
        // The first answer may belong to an earlier question.
        for (var question = 0; question < 2; question++)
        {
            var before = Listings();
            await ForgeAsync("fleet/desk/event", """{"ask":"listing"}""", isRetained: false);
            await Eventually.HoldsAsync(() => Listings() > before, Log);
        }

        int Listings() =>
            heard.Count(message => message.Topic == "fleet/boss/event" && message.Text.Contains("\"agents\"", StringComparison.Ordinal));
    }

    /// <summary>The file of a job that needs nothing but this fleet.</summary>
    public string JobFile(string name)
    {
        File.WriteAllText(folder["rows.csv"], "x,y,label\n" + string.Concat(Enumerable.Range(0, 40).Select(row => $"{row % 7},{row % 5},{row % 2}\n")));
        File.WriteAllText(folder[$"{name}.json"], $$"""
            { "job": "{{name}}",
              "topology": { "roles": [ { "name": "trainer", "isDataConsumer": true }, { "name": "aggregator" } ], "channels": [ { "name": "param", "pair": ["trainer", "aggregator"] } ] },
              "datasets": [ { "name": "{{name}}-rows", "path": "rows.csv", "label": "label" } ],
              "model": { "kind": "softmax", "input": [2], "classes": 2 }, "rounds": { "count": 2 } }
            """);
        return folder[$"{name}.json"];
    }

    public async ValueTask DisposeAsync()
    {
        await stopping.CancelAsync();
        await Task.WhenAll(Controller, agent, watching);
        await forger!.DisposeAsync(); // not null: it is started
        await broker!.DisposeAsync(); // not null: as above
        stopping.Dispose();
        folder.Dispose();
    }

    private async Task StartAsync()
    {
        try
        {
            await JoinAsync();
        }
        catch
        {
            await DisposeAsync();
            throw;
        }
    }

    private async Task JoinAsync()
    {
        File.WriteAllText(folder["policy.json"], $$"""{ "controllers": ["boss", "boss-2"], "operators": ["desk"], "requireSigned": {{(isSigned ? "true" : "false")}} }""");
        forger = await MqttSession.ConnectAsync(new MqttOptions { Broker = new Uri(Url), BrokerProfile = profile, Prefix = "outside", CaFile = isSigned ? folder["identity", "ca.pem"] : null }, new("forger"));
        watching = WatchAsync();
        Directory.CreateDirectory(folder["data"]);
        Controller = FlameEdgeHost.RunAsync(
            ["controller", "--name", "boss", "--broker", Url, "--state", folder["boss"], "--policy", folder["policy.json"],
            .. Profile("--broker-profile"), .. Files("boss")], null, null, output, output, stopping.Token);
        string[] trust = isSigned ? ["--set", $"broker.caFile={folder["identity", "ca.pem"]}"] : [];
        string[] adapted = profile is null ? [] : ["--set", $"broker.profile={profile}"];
        agent = AgentHost.RunAsync(
            ["serve", "--name", "press-1", "--broker", Url, "--state", folder["press-1"], "--data", folder["data"], "--set",
            $"policy={folder["policy.json"]}", .. adapted, .. trust], null, null, output, output, stopping.Token);
        await HearAsync("fleet/press-1/task", "\"boss\"");
    }

    private string[] Profile(string option) => profile is null ? [] : [option, profile];

    private string[] Files(string name) => isSigned ? ["--ca-file", folder["identity", "ca.pem"], "--cert-file", Identity($"{name}.pem"), "--key-file", Identity($"{name}.key")] : [];

    private string Identity(string file) => folder["identity", "issued", file];

    private async Task WatchAsync()
    {
        try
        {
            await foreach (var message in forger!.Feed.WatchAsync(["flameedge/fleet/#", "flameedge/job/#"], stopping.Token)) // not null: it is started
            {
                heard.Enqueue((message.Topic["flameedge/".Length..], Encoding.UTF8.GetString(message.Payload.Span)));
            }
        }
        catch (OperationCanceledException)
        {
            // The test is over.
        }
    }

    /// <summary>Waits for a message that fits.</summary>
    public async Task<string> HearAsync(string topic, Predicate<string> fits, string what)
    {
        await Eventually.HoldsAsync(() => Fitting().Any(), Log, $"{what} under {topic}");
        return Fitting().Last();

        IEnumerable<string> Fitting() =>
            heard.Where(message => message.Topic == topic && fits(message.Text)).Select(message => message.Text);
    }

    private string Log() => $"{output}\n{string.Join('\n', heard.TakeLast(40))}";
}
