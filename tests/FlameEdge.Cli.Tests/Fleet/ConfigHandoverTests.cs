using FlameEdge.Agent;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>The configuration of a gateway that is replaced or retired.</summary>
[Trait("group", "broker")]
public sealed class ConfigHandoverTests(LiveFleet fleet) : IClassFixture<LiveFleet>
{
    [Fact]
    public async Task The_text_of_a_dead_gateway_reaches_its_replacement_and_a_later_gateway()
    {
        await using (await fleet.JoinAsync("old"))
        {
            await fleet.RunAsync("fleet", "config", "old", "--set", "labels.site=north");
        }

        Says("new gets the configuration of old", await fleet.AskAsync("fleet", "replace", "old", "new"));
        await using var agent = await fleet.JoinAsync("new");
        Says("north", await fleet.AskAsync("fleet", "show", "new"));

        await fleet.UntilNothingStandsAsync("old");
        Says("later: published", await fleet.AskAsync("fleet", "config", "later", "--like", "old", "--set", "labels.line=two"));
        Says("""later: {"labels":{"site":"north","line":"two"}}""", await fleet.AskAsync("fleet", "config", "later"));
    }

    [Fact]
    public async Task A_gateway_that_is_gone_can_be_replaced_after_the_broker_has_started_empty()
    {
        await using var own = new LiveFleet();
        await own.InitializeAsync();
        await using (await own.JoinAsync("gone"))
        {
            await own.RunAsync("fleet", "config", "gone", "--set", "labels.site=north");
        }

        await own.EmptyBrokerAsync("edge-1");

        var replaced = await Eventually.ValueAsync(
            () => own.AskAsync("fleet", "replace", "gone", "new"),
            static outcome => outcome.Code == 0
        );
        Says("new replaces gone", replaced);
    }

    [Theory]
    [InlineData("no configuration is published for it", "later", "--like", "nobody")]
    [InlineData("no agent at this broker is named 'controller'", "controller", "--like", "edge-1")]
    [InlineData("give only one of them", "edge-1", "--like", "old", "--replace")]
    public async Task A_copy_without_a_source_or_a_gateway_is_refused(string why, params string[] words) =>
        (await fleet.AskAsync(["fleet", "config", .. words])).IsRefusal(ExitCode.BadJob, why);

    [Fact]
    public async Task With_required_signatures_an_undo_restores_the_signed_text_and_only_an_operators_text_is_copied()
    {
        await using var signed = await RuledFleet.StartSignedAsync(TimeProvider.System);
        Says("in force", await signed.AskAsync("fleet", "config", "press-1", "--set", "labels.site=north"));
        Says("keeps the configuration of press-1", await signed.AskAsync("fleet", "forget", "press-1"));
        await signed.HearAsync("fleet/press-1/config", static text => text.Length == 0, "the deletion");

        // The tool finds the text at the controller, and checks the signature that it had.
        Says("press-2 gets the configuration", await signed.AskAsync("fleet", "replace", "press-1", "press-2"));
        Assert.Contains("\"signed\"", await signed.HearAsync("fleet/press-2/config", "north"), StringComparison.Ordinal);
        Says("the configuration of press-1 is published\n", await signed.AskAsync("fleet", "forget", "press-1", "--undo"));

        var own = await signed.SignAsync("press-1", "fleet/press-1/config", """{"labels":{"site":"west"}}""");
        await signed.ForgeAsync("fleet/press-1/config", own, isRetained: true);
        var replaced = await signed.AskAsync("fleet", "replace", "press-1", "press-3");
        Assert.Contains("signed by 'press-1', which is not an operator", replaced.Error, StringComparison.Ordinal);
        Assert.DoesNotContain(signed.Heard, static message => message.Topic == "fleet/press-3/config");
    }

    private static void Says(string part, Outcome outcome) =>
        Assert.True(outcome.Code == 0 && outcome.Output.Contains(part, StringComparison.Ordinal), outcome.Output + outcome.Error);
}
