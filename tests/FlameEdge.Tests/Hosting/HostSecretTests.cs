using System.Text;
using FlameEdge.Control.Fleet;
using FlameEdge.Hosting;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace FlameEdge.Tests.Hosting;

/// <summary>Passwords and addresses of webhooks that are in a host's configuration or code, and in no file.</summary>
[Trait("group", "broker")]
public class HostSecretTests
{
    private const string Secret = "Kx7-open-sesame";

    [Fact]
    public async Task All_services_log_in_with_passwords_that_no_log_birth_or_stored_file_shows()
    {
        await using var sensors = await EmbeddedBroker.StartAsync(new() { Passwords = { ["a"] = $"{Secret}-sensors" } });
        await using var webhook = new WebhookServer();
        await using var host = new FleetHost(
            static builder =>
                builder.AddBroker().AddController().AddClient(static client => client.Name = "desk").AddAgent(static one => one.Name = "a"),
            ("FlameEdge:Broker:Passwords:controller", Secret),
            ("FlameEdge:Broker:Passwords:desk", $"{Secret}-desk"),
            ("FlameEdge:Broker:Passwords:a", Secret),
            ("FlameEdge:Broker:Passwords:visitor", Secret),
            ("FlameEdge:Mqtt:Password", Secret),
            ("FlameEdge:Client:Mqtt:Password", $"{Secret}-desk"),
            ("FlameEdge:Controller:NotifyUrl", $"{webhook.Url}"),
            ("FlameEdge:Agent:sensorBroker:url", $"{sensors.Uri}"),
            ("FlameEdge:Agent:sensorBroker:Password", $"{Secret}-sensors"),
            ("FlameEdge:Agent:notify:0:url", $"{webhook.Url}"),
            ("FlameEdge:Agent:heartbeat:url", $"{webhook.Url}")
        );
        await host.StartAsync();

        await host.ReadyAsync();
        var client = host.Program.Services.GetRequiredService<FlameEdgeClient>();
        await Eventually.HoldsAsync(async () => await client.ListAgentsAsync(TestContext.Current.CancellationToken) is [{ Name: "a" }]);
        await Eventually.HoldsAsync(() => webhook.Requests.Any(static request => request.Method == "GET"));
        var birth = await FleetHost.BirthOfAsync(host.Builder.Parts.ReadMqtt(), "visitor", "a");
        await host.Program.StopAsync(TestContext.Current.CancellationToken);

        Assert.Equal(2, birth.Notify!.Count); // not null: the agent has a webhook and a heartbeat
        string[] texts =
        [
            host.Log.ToString(),
            Encoding.UTF8.GetString(FleetJson.Write(birth, FleetJson.Default.AgentBirth)),
            .. Directory.GetFiles(host.Folder(""), "*", SearchOption.AllDirectories).Select(File.ReadAllText),
        ];
        Assert.DoesNotContain(texts, static text => text.Contains(Secret, StringComparison.Ordinal));
        Assert.DoesNotContain(texts, static text => text.Contains(WebhookServer.Secret, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Code_gives_the_passwords_and_a_wrong_one_is_reported_without_showing_it()
    {
        await using var broker = await EmbeddedBroker.StartAsync(
            new()
            {
                Passwords =
                {
                    ["a"] = Secret,
                    ["b"] = "other",
                    ["c"] = "other",
                },
            }
        );
        using var folder = new TemporaryFolder();
        await using var host = new FleetHost(builder =>
            builder
                .ConfigureMqtt(mqtt => (mqtt.Broker, mqtt.Password) = (broker.Uri, Secret))
                .AddAgent(agent => (agent.Name, agent.State) = ("a", folder["a"]))
                .AddAgent(agent => (agent.Name, agent.State, agent.Settings["broker.password"]) = ("b", folder["b"], "other"))
                .AddAgent(agent => (agent.Name, agent.State) = ("c", folder["c"]))
        );
        await host.StartAsync();

        await host.LoggedAsync("a has joined the fleet");
        await host.LoggedAsync("b has joined the fleet");
        await host.LoggedAsync("check user, password and access rights");

        Assert.StartsWith("agent 'c': waiting for the broker", await host.WhyNotAsync("ready"), StringComparison.Ordinal);
        Assert.DoesNotContain(Secret, $"{host.Log}{await host.WhyNotAsync("ready")}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Mqtt:Password", "Mqtt:PasswordFile", "FlameEdge:Mqtt has both")]
    [InlineData("Client:Mqtt:Password", "Client:Mqtt:PasswordFile", "FlameEdge:Client:Mqtt has both")]
    [InlineData("Agent:broker:password", "Agent:broker:passwordFile", "FlameEdge:Agent:broker:password: the login also has")]
    [InlineData("Agent:sensorBroker:password", null, "add sensorBroker.url")]
    [InlineData("Agent:notify:0:url", null, "FlameEdge:Agent:notify:0:url is not an address")]
    [InlineData("Agent:heartbeat:url", "Agent:heartbeat:urlFile", "FlameEdge:Agent:heartbeat:url: there is also")]
    [InlineData("Controller:NotifyUrl", null, "FlameEdge:Controller:NotifyUrl is not an address")]
    [InlineData("Broker:Passwords", null, "FlameEdge:Broker:Passwords:NAME")]
    [InlineData("Broker:Passwords:Press_1", null, "'Press_1'")]
    [InlineData("Mqtt:Pasword", null, "'Pasword'")]
    [InlineData("Agent:broker:pasword", null, "'broker.pasword'")]
    public async Task A_misplaced_secret_is_refused_without_showing_it(string key, string? file, string named)
    {
        await using var host = new FleetHost(
            static builder => builder.AddBroker().AddController().AddClient().AddAgent(),
            ($"FlameEdge:{key}", Secret),
            ($"FlameEdge:{file ?? "Agent:data"}", "file")
        );

        var refusal = await host.RefusalAsync();

        Assert.Contains(named, refusal, StringComparison.Ordinal);
        Assert.DoesNotContain(Secret, refusal, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Mqtt:PasswordFile", "Agent:broker:password", "own", null)]
    [InlineData("Mqtt:Password", "Agent:broker:passwordFile", null, "own")]
    public async Task An_agents_own_login_replaces_the_shared_one(string shared, string own, string? password, string? file)
    {
        await using var host = new FleetHost(
            static builder => builder.AddAgent(),
            ($"FlameEdge:{shared}", "shared"),
            ($"FlameEdge:{own}", "own")
        );

        var read = host.Builder.Parts.Checked.OfType<AgentRecipe>().Single().Read();

        Assert.Empty(read.Faults);
        Assert.Equal((password, file), (read.Settings.Broker.Password, Path.GetFileName(read.Settings.Broker.PasswordFile)));
    }
}
