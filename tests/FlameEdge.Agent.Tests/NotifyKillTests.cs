using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Cli;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace FlameEdge.Agent.Tests;

/// <summary>Notifications of real programs, with mosquitto, a server on loopback and kills.</summary>
[Trait("group", "all")]
public sealed class NotifyKillTests : IAsyncDisposable
{
    private const string Configuration = """
        { "telemetry": [{ "name": "press", "filter": "plant/press/x", "fields": ["x"], "window": { "samples": 1 } }],
          "monitors": [{ "dataset": "press", "alarm": { "raiseAfter": "1h" } }],
          "notify": [{ "urlFile": "notify-url" }] }
        """;

    private readonly TemporaryFolder _folder = new();
    private readonly WebhookServer _server = new();

    public NotifyKillTests()
    {
        File.WriteAllText(_folder["agent.json"], Configuration);
        File.WriteAllText(_folder["notify-url"], _server.Url.AbsoluteUri);
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task A_message_outlives_a_kill_and_needs_no_broker_and_is_not_repeated_after_the_next_kill()
    {
        await using var broker = await Mosquitto.StartAsync();
        var url = $"mqtt://127.0.0.1:{broker.Port}";
        _server.Respond = static _ => WebhookServer.Response(503);
        await using (var agent = Serve(url))
        {
            await RaiseTestAlarmAsync(url);
            await DoctorShowsAsync(url, "BAD  notifications of gw-1: last attempt at", "(status 503); 1 message waits");
            await agent.KillAsync();
        }

        await broker.KillAsync();
        _server.Respond = static _ => WebhookServer.Response(200);
        await using (var agent = Serve(url))
        {
            await agent.SaidAsync("\"press: test alarm\" is sent");
            await broker.StartAgainAsync(keepsData: false);

            // A test alarm ends with its run.
            await agent.SaidAsync("It was: test alarm\" is sent");
            await DoctorShowsAsync(url, "ok   notifications of gw-1", "127.0.0.1 has accepted the message");
            await agent.KillAsync();
            Assert.DoesNotContain(WebhookServer.Secret, (await agent.EndAsync(Token)).ToString(), StringComparison.Ordinal);
        }

        var sent = _server.Requests.Count;
        await using (var agent = Serve(url))
        {
            await agent.SaidAsync("has joined the fleet");
            await DoctorShowsAsync(url, "ok   notifications of gw-1", "127.0.0.1 has accepted the message");
        }

        Assert.Equal(sent, _server.Requests.Count);
        var messages = _server.Requests.DistinctBy(static one => Key(one, "messageId"));
        Assert.Equal(["began", "ended"], messages.Select(static one => Key(one, "state")));
    }

    [Fact]
    public async Task A_hosted_controller_reports_its_webhook()
    {
        await using var broker = await Mosquitto.StartAsync();
        var url = $"mqtt://127.0.0.1:{broker.Port}";
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Configuration["FlameEdge:Mqtt:Broker"] = url;
        builder.Configuration["FlameEdge:Controller:State"] = _folder["controller"];
        builder.Configuration["FlameEdge:Controller:NotifyFile"] = _folder["notify-url"];
        builder.Services.AddFlameEdge(builder.Configuration).AddController();
        using var host = builder.Build();

        await host.StartAsync(Token);

        await DoctorShowsAsync(url, "ok   notifications of controller", "no message has gone to 127.0.0.1 yet");
        await host.StopAsync(Token);
    }

    private static string? Key(WebhookRequest request, string key)
    {
        using var json = JsonDocument.Parse(request.Body);
        return json.RootElement.GetProperty(key).GetString();
    }

    private RunningProgram Serve(string url) =>
        RunningProgram.Start(
            Path.Combine(AppContext.BaseDirectory, "flame-edge-agent.dll"),
            ["serve", "--config", _folder["agent.json"], "--broker", url, "--name", "gw-1", "--state", _folder["state"]],
            RunningProgram.CompileQuickly
        );

    private async Task RaiseTestAlarmAsync(string url)
    {
        await using var session = await MqttSession.ConnectAsync(new() { Broker = new(url) }, new("operator"), cancellationToken: Token);
        var command = new LiveTopic(new AgentId("gw-1"), "press", LiveTopic.All, LiveKind.Command);
        await Eventually.RepeatAsync(
            async () =>
            {
                await session.PublishAsync("plant/press/x", """{"x":1}"""u8.ToArray(), retain: false, Token);
                await session.Live.PostAsync(command, "test"u8.ToArray(), Token);
            },
            until: Eventually.HoldsAsync(() => _server.Requests.Count > 0)
        );
    }

    private async Task DoctorShowsAsync(string url, string start, string end)
    {
        var text = await Eventually.ValueAsync(
            async () =>
            {
                using var output = new TestOutput();
                await FlameEdgeHost.RunAsync(["doctor", "--broker", url, "--state", _folder.Path], null, null, output, output, Token);
                return output.ToString();
            },
            lines =>
                lines
                    .Split('\n')
                    .Any(line => line.StartsWith(start, StringComparison.Ordinal) && line.EndsWith(end, StringComparison.Ordinal))
        );

        Assert.DoesNotContain(WebhookServer.Secret, text, StringComparison.Ordinal);
    }
}
