using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>
/// Who may say what, at each broker: <c>press-1</c> is an agent, <c>boss</c> the running controller, <c>boss-2</c> a listed one,
/// <c>desk</c> an operator. Judged by what an observer receives.
/// </summary>
[Trait("group", "broker")]
public class SenderMatrixTests
{
    private const string Hardware =
        """ "version":"x","hardware":{"architecture":"x64","cores":1,"memoryBytes":1,"freeStorageBytes":1},"limits":{} """;

    private static readonly (string Topic, string Text)[] s_withoutEffect =
    [
        ("fleet/press-2/birth", """{"controller":"press-2","epoch":5,"session":"a"}"""),
        ("fleet/press-2/birth", """{"controller":"boss","epoch":5,"session":"a"}"""),
        ("fleet/press-2/state", """{"agent":"press-2","incarnation":1,"state":"ready","work":[null]}"""),
        ("fleet/press-2/state", """{"agent":"press-2","incarnation":1,"state":"ready","epoch":9223372036854775807}"""),
        ("job/vib/press-2/state", """{"job":"vib","generation":"","state":"running","controller":"boss","epoch":7000}"""),
        ("fleet/desk/birth", $$"""{"agent":"desk","incarnation":1,{{Hardware}}}"""),
        ("fleet/boss-2/birth", """{"controller":"boss-2","epoch":9223372036854775807,"session":"b"}"""),
        ("fleet/press-2/alive", """{"session":null,"connection":-1,"state":"online"}"""),
        ("fleet/press-2/metrics", "[null]"),
        ("fleet/press-2/task", """{"epoch":7000,"controller":"press-2","revision":1}"""),
    ];

    [Fact]
    public async Task On_mosquitto() => await RunAsync(await RuledFleet.StartAsync(await Mosquitto.StartAsync()));

    [Fact]
    [Trait("group", "all")]
    public async Task On_RabbitMQ() => await RunAsync(await RuledFleet.StartAsync(await RabbitMq.StartAsync(), "rabbitmq"));

    [Fact]
    [Trait("group", "all")]
    public async Task On_NATS() => await RunAsync(await RuledFleet.StartAsync(await NatsServer.StartAsync(), "nats"));

    private static async Task RunAsync(RuledFleet fleet)
    {
        await using var open = fleet;
        foreach (var (topic, text) in s_withoutEffect)
        {
            await fleet.ForgeAsync(topic, text, isRetained: true);
        }

        // A request of an agent, and one that no operator on the list sends.
        await fleet.ForgeAsync("job/vib/press-2/desired", """{"state":"deleted","request":"r1"}""", isRetained: false);
        await fleet.SettleAsync();
        Assert.False(fleet.Controller.IsCompleted);
        Assert.DoesNotContain(fleet.Heard, message => message.Topic.StartsWith("job/vib/boss", StringComparison.Ordinal));
        Assert.DoesNotContain(fleet.Heard, message => message.Topic is "fleet/desk/task" or "fleet/boss-2/task");
        Assert.Equal("[]", (await fleet.AskAsync("job", "list", "--format", "json")).Output.Trim());
        Assert.DoesNotContain("desk", (await fleet.AskAsync("fleet", "list", "--format", "json")).Output, StringComparison.Ordinal);

        await fleet.ForgeAsync("fleet/boss/config", """{"forgotten":{"gone":true}}""", isRetained: true);

        // Messages on different topics may overtake each other.
        await fleet.SettleAsync();
        await fleet.ForgeAsync("fleet/gone/birth", $$"""{"agent":"gone","incarnation":1,{{Hardware}}}""", isRetained: true);
        await fleet.ForgeAsync("job/vib/gone/state", """{"state":"running","round":1}""", isRetained: true);
        await fleet.HearAsync("fleet/gone/birth", text => text.Length == 0, "nothing");
        Assert.DoesNotContain(fleet.Heard, message => message.Topic == "fleet/gone/task" && message.Text.Length > 0);

        await RequireRefusedAsync(fleet, """{"epoch":0,"controller":"boss-2","revision":1}""", "follows boss with epoch");
        await RequireRefusedAsync(fleet, """{"epoch":9000,"controller":"press-2","revision":1}""", "does not allow the controller");
        await fleet.ForgeAsync(
            "fleet/press-1/config",
            """{"datasets":[{"name":"d","path":"/outside.csv","label":"y","classes":2}],"labels":{"site":"north"}}""",
            isRetained: true
        );
        await fleet.HearAsync("fleet/press-1/state", "\"refused\":[{\"key\":\"datasets");
        await fleet.HearAsync("fleet/press-1/birth", "\"north\"");

        await fleet.ForgeAsync("fleet/boss-2/birth", """{"controller":"boss-2","epoch":500000,"session":"b"}""", isRetained: true);
        Assert.Equal(ExitCode.Superseded, await fleet.Controller.WaitAsync(Eventually.Limit));
    }

    private static async Task RequireRefusedAsync(RuledFleet fleet, string task, string why)
    {
        await fleet.ForgeAsync("fleet/press-1/task", task, isRetained: true);
        await fleet.HearAsync("fleet/press-1/event", why);
    }
}
