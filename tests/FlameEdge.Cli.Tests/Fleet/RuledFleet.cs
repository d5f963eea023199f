using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>
/// A controller <c>boss</c> and an agent <c>press-1</c> with one policy, at a broker that lets anybody write anything: what holds here
/// holds without the broker's help.
/// </summary>
internal sealed class RuledFleet : IAsyncDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly ConcurrentQueue<(string Topic, string Text)> _heard = [];
    private BrokerProcess? _broker;
    private readonly string? _profile;
    private readonly bool _isSigned;
    private readonly TestOutput _output = new();
    private MqttSession? _forger;
    private Task _watching = Task.CompletedTask;
    private Task<int> _agent = Task.FromResult(0);

    private RuledFleet(string? profile, bool isSigned)
    {
        _profile = profile;
        _isSigned = isSigned;
    }

    /// <summary>The controller's exit code, once it has ended.</summary>
    public Task<int> Controller { get; private set; } = Task.FromResult(0);

    /// <summary>All messages so far, as an observer has them.</summary>
    public IReadOnlyCollection<(string Topic, string Text)> Heard => _heard;

    private TimeProvider Time { get; init; } = TimeProvider.System;

    private string Url => $"{(_isSigned ? "mqtts://localhost" : "mqtt://127.0.0.1")}:{_broker!.Port}"; // not null: it is started

    /// <summary>Starts a fleet at a broker without TLS.</summary>
    public static async Task<RuledFleet> StartAsync(BrokerProcess broker, string? profile = null)
    {
        var fleet = new RuledFleet(
            profile is null ? null : Path.Combine(SharedData.RepositoryRoot, "brokers", profile, "profile.json"),
            isSigned: false
        )
        {
            _broker = broker,
        };
        await fleet.StartAsync();
        return fleet;
    }

    /// <summary>Starts a fleet whose policy requires signatures, at a mosquitto that asks nobody for a certificate.</summary>
    public static async Task<RuledFleet> StartSignedAsync(TimeProvider time)
    {
        var fleet = new RuledFleet(profile: null, isSigned: true) { Time = time };
        await Outcome.OfAsync("identity", "init", "--folder", fleet._folder["identity"]);
        await Outcome.OfAsync("identity", "issue", "broker", "--server", "--san", "localhost", "--folder", fleet._folder["identity"]);
        foreach (var name in new[] { "boss", "desk", "press-1" })
        {
            await Outcome.OfAsync("identity", "issue", name, "--folder", fleet._folder["identity"]);
        }

        fleet._broker = await Mosquitto.StartAsync(
            new MosquittoSetup
            {
                Tls = new(fleet._folder["identity", "ca.pem"], fleet.Identity("broker.pem"), fleet.Identity("broker.key")),
            }
        );
        await fleet.StartAsync();
        return fleet;
    }

    /// <summary>Runs a verb of the tool as the operator <c>desk</c>.</summary>
    public Task<Outcome> AskAsync(params string[] args) =>
        Outcome.OfAsync([
            .. args,
            .. args.Contains("--timeout") ? [] : new[] { "--timeout", $"{Eventually.Limit.TotalSeconds}" },
            "--broker",
            Url,
            "--name",
            "desk",
            "--controller",
            "boss",
            "--policy",
            _folder["policy.json"],
            .. Profile("--broker-profile"),
            .. Files("desk"),
        ]);

    /// <summary>Signs a message with the tool, as somebody who uses another MQTT client does.</summary>
    public async Task<string> SignAsync(string name, string topic, string text)
    {
        var start = new ProcessStartInfo(
            "dotnet",
            [
                Path.Combine(AppContext.BaseDirectory, "flame-edge.dll"),
                "identity",
                "sign",
                "--topic",
                topic,
                "--cert-file",
                Identity($"{name}.pem"),
                "--key-file",
                Identity($"{name}.key"),
            ]
        )
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
        using var tool = Process.Start(start)!; // not null: it is no document
        await tool.StandardInput.WriteAsync(text);
        tool.StandardInput.Close();
        var message = await tool.StandardOutput.ReadToEndAsync(_stopping.Token);
        await tool.WaitForExitAsync(_stopping.Token);
        Assert.Equal(0, tool.ExitCode);
        return message;
    }

    /// <summary>Sends a message in anybody's name.</summary>
    public Task ForgeAsync(string topic, string text, bool isRetained) =>
        _forger!.PublishAsync($"flameedge/{topic}", Encoding.UTF8.GetBytes(text), isRetained, _stopping.Token); // not null: it is started

    /// <summary>Waits for a message.</summary>
    public Task<string> HearAsync(string topic, string part) =>
        HearAsync(topic, text => text.Contains(part, StringComparison.Ordinal), part);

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
            _heard.Count(message => message.Topic == "fleet/boss/event" && message.Text.Contains("\"agents\"", StringComparison.Ordinal));
    }

    /// <summary>The file of a job that needs nothing but this fleet.</summary>
    public string JobFile(string name)
    {
        File.WriteAllText(
            _folder["rows.csv"],
            "x,y,label\n" + string.Concat(Enumerable.Range(0, 40).Select(row => $"{row % 7},{row % 5},{row % 2}\n"))
        );
        File.WriteAllText(
            _folder[$"{name}.json"],
            $$"""
            { "job": "{{name}}",
              "topology": { "roles": [ { "name": "trainer", "isDataConsumer": true }, { "name": "aggregator" } ],
                "channels": [ { "name": "param", "pair": ["trainer", "aggregator"] } ] },
              "datasets": [ { "name": "{{name}}-rows", "path": "rows.csv", "label": "label" } ],
              "model": { "kind": "softmax", "input": [2], "classes": 2 }, "rounds": { "count": 2 } }
            """
        );
        return _folder[$"{name}.json"];
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await Task.WhenAll(Controller, _agent, _watching);
        await _forger!.DisposeAsync(); // not null: it is started
        await _broker!.DisposeAsync(); // not null: as above
        _stopping.Dispose();
        _folder.Dispose();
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
        File.WriteAllText(
            _folder["policy.json"],
            $$"""{ "controllers": ["boss", "boss-2"], "operators": ["desk"], "requireSigned": {{(_isSigned ? "true" : "false")}} }"""
        );
        _forger = await MqttSession.ConnectAsync(
            new MqttOptions
            {
                Broker = new Uri(Url),
                BrokerProfile = _profile,
                Prefix = "outside",
                CaFile = _isSigned ? _folder["identity", "ca.pem"] : null,
            },
            new("forger")
        );
        _watching = WatchAsync();
        Directory.CreateDirectory(_folder["data"]);
        Controller = ClockedProgram.RunAsync(
            [
                "controller",
                "--name",
                "boss",
                "--broker",
                Url,
                "--state",
                _folder["boss"],
                "--policy",
                _folder["policy.json"],
                .. Profile("--broker-profile"),
                .. Files("boss"),
            ],
            Time,
            _output,
            _stopping.Token
        );
        string[] trust = _isSigned ? ["--set", $"broker.caFile={_folder["identity", "ca.pem"]}"] : [];
        string[] adapted = _profile is null ? [] : ["--set", $"broker.profile={_profile}"];
        _agent = ClockedProgram.RunAsync(
            [
                "serve",
                "--name",
                "press-1",
                "--broker",
                Url,
                "--state",
                _folder["press-1"],
                "--data",
                _folder["data"],
                "--set",
                $"policy={_folder["policy.json"]}",
                .. adapted,
                .. trust,
            ],
            Time,
            _output,
            _stopping.Token
        );
        await HearAsync("fleet/press-1/task", "\"boss\"");
    }

    private string[] Profile(string option) => _profile is null ? [] : [option, _profile];

    private string[] Files(string name) =>
        _isSigned
            ? ["--ca-file", _folder["identity", "ca.pem"], "--cert-file", Identity($"{name}.pem"), "--key-file", Identity($"{name}.key")]
            : [];

    private string Identity(string file) => _folder["identity", "issued", file];

    private async Task WatchAsync()
    {
        try
        {
            // not null: it is started
            await foreach (var message in _forger!.Own.WatchAsync(["flameedge/fleet/#", "flameedge/job/#"], _stopping.Token))
            {
                _heard.Enqueue((message.Topic["flameedge/".Length..], Encoding.UTF8.GetString(message.Payload.Span)));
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
            _heard.Where(message => message.Topic == topic && fits(message.Text)).Select(message => message.Text);
    }

    private string Log() => $"{_output}\n{string.Join('\n', _heard.TakeLast(40))}";
}
