using FlameEdge.Hosting;
using FlameEdge.Testing.Channels;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace FlameEdge.Tests.Hosting;

/// <summary>Several parts of a program each add FlameEdge to their host.</summary>
[Trait("group", "broker")]
public class SharedBuilderTests
{
    [Fact]
    public async Task Two_parts_share_one_broker_and_one_controller_with_the_settings_of_both()
    {
        var port = FreePort.Find();
        await using var host = new FleetHost(first =>
        {
            first.AddBroker(broker => broker.Port = port).AddController(static controller => controller.MeasuredAgents = 7);
            var second = first.Services.AddFlameEdge(SectionOf("Hall", ("Agent:labels:hall", "3")));
            Assert.Same(first, second);
            second
                .AddBroker()
                .AddController(static controller => controller.Version = "2")
                .AddAgent(static agent => agent.Name = "press-1");
        });
        await host.StartAsync();

        await host.ReadyAsync();

        Assert.Equal("3", (await FleetHost.BirthOfAsync(new($"mqtt://127.0.0.1:{port}"), "press-1")).Labels["hall"]);
        var controller = Assert.Single(host.Builder.Parts.Checked.OfType<ControllerRecipe>(), static one => !one.IsRepeated).Read();
        Assert.Equal((7, "2"), (controller.MeasuredAgents, controller.Version));
        Assert.Null(await host.WhyNotAsync("live"));
    }

    [Fact]
    public async Task Different_values_for_one_key_are_refused_with_both_places_and_without_the_values()
    {
        await using var host = new FleetHost(
            static first => first.Services.AddFlameEdge(SectionOf("Hall", ("mqtt:password", "second-secret"), ("Mqtt:User", "hall"))),
            ("FlameEdge:Mqtt:Password", "first-secret"),
            ("FlameEdge:Mqtt:User", "hall")
        );

        var refusal = await host.RefusalAsync();

        Assert.Contains("FlameEdge:Mqtt:Password and Hall:mqtt:password", refusal, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", refusal, StringComparison.Ordinal);
        Assert.DoesNotContain("User", refusal, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Controllers_with_two_names_stay_two_and_need_two_folders()
    {
        await using var host = new FleetHost(static builder => builder.AddController().AddController(static other => other.Name = "spare"));

        Assert.Contains("2 services of this host have the state folder", await host.RefusalAsync(), StringComparison.Ordinal);
    }

    private static IConfigurationSection SectionOf(string name, params (string Key, string Value)[] settings) =>
        new ConfigurationBuilder()
            .AddInMemoryCollection(settings.Select(setting => KeyValuePair.Create($"{name}:{setting.Key}", (string?)setting.Value)))
            .Build()
            .GetSection(name);
}
