using System.Text;
using FlameEdge.Channels;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using static FlameEdge.View.Tests.Browsing.WatchedFleet;

namespace FlameEdge.View.Tests.Browsing;

/// <summary>The list of agents in a real browser at a real broker.</summary>
[Trait("group", "all")]
public sealed class AgentsTests(Chromium chromium)
{
    private const string States = "[...document.querySelectorAll('.agent')].map(one => `${one.dataset.id} ${one.dataset.state}`).join()";

    [Theory]
    [InlineData(360)]
    [InlineData(1280)]
    public async Task An_agent_shows_its_datasets_work_alerts_and_log_lines(int width)
    {
        await using var fleet = await StartAsync();
        var agent = await JoinAsync(
            fleet,
            "line-1",
            """
            ,"telemetry":{"presses":{"messages":9,"rows":{"ok":58,"worn":7},"dropped":{},"fault":"most messages are <b>dropped</b>"}},
            "notify":[{"isWell":true,"text":"a has accepted it"},{"isWell":false,"text":"b does not answer"}],
            "log":[{"time":"2026-03-01T12:00:00Z","text":"heat is no number"}]
            """
        );
        await NoteAsync(
            agent,
            BulletinTopic.OfFleet(agent.Agent, BulletinKind.State),
            """
            {"agent":"line-1","incarnation":1,"state":"busy",
             "work":[{"job":"wear","generation":"0123456789ab","worker":"trainer_0","attempt":1,"phase":"running","round":3}]}
            """
        );
        await PostAsync(agent, "press-1", new() { Device = "Press 1", Since = OpenPage.Noon });
        await using var tab = await chromium.OpenAsync(fleet.AddressOf("agents=all&open=line-1"), width);

        await tab.UntilTextAsync(".agent .runs", "1 device · job wear");

        await tab.UntilTextAsync(".agent .version", "0.7.1");
        await tab.UntilTextAsync(".agent .why", "presses: most messages are <b>dropped</b> (and 1 more)");
        await tab.UntilTextAsync(".agent .alerts li:last-child", "notify: b does not answer");
        await tab.UntilTextAsync(".log li span", "heat is no number");
        var cells = await tab.ReadAsync("[...document.querySelectorAll('.agent tbody :is(th, td)')].map(one => one.textContent).join('|')");
        Assert.Equal("presses|1|58 of ok, 7 of worn|wear|trainer_0|running, round 3", cells);
        Assert.Equal("true", await tab.ReadAsync("document.documentElement.scrollWidth <= innerWidth"));

        // Events are not retained, and the page may subscribe to them last.
        var topic = BulletinTopic.OfJob(new("wear"), agent.Agent, BulletinKind.Event);
        await Eventually.RepeatAsync(
            () => NoteAsync(agent, topic, """{"event":"log","level":"warning","text":"no rows"}"""),
            until: tab.UntilTextAsync(".log li:first-child span", "wear: no rows")
        );
    }

    [Fact]
    public async Task A_lost_agent_comes_first_and_a_removed_one_leaves()
    {
        await using var fleet = await StartAsync();
        await using var tab = await chromium.OpenAsync(fleet.AddressOf("agents=all"));
        await tab.UntilAsync("document.querySelector('#agents-view .shown')?.textContent.startsWith('No agents yet')");
        var first = await JoinAsync(fleet, "line-1");
        var second = await JoinAsync(fleet, "line-2");
        await tab.UntilAsync($"{States} === 'line-1 init,line-2 init'");

        await second.DisposeAsync();
        await tab.UntilAsync($"{States} === 'line-2 lost,line-1 init'");
        await first.Bulletin.ClearAsync(BulletinTopic.OfFleet(first.Agent, BulletinKind.Birth), TestContext.Current.CancellationToken);
        await tab.UntilAsync($"{States} === 'line-2 lost'");
    }

    [Fact]
    public async Task A_drained_agent_is_marked_and_found_by_the_words_of_its_row()
    {
        await using var fleet = await StartAsync();
        await JoinAsync(fleet, "line-1");
        var second = await JoinAsync(fleet, "line-2");
        await using var tab = await chromium.OpenAsync(fleet.AddressOf("agents=all&find=starts+drained"));
        await tab.UntilAsync("document.querySelector('#agents-view .shown').textContent.startsWith('0 of 2 agents')");

        await NoteAsync(second, BulletinTopic.OfFleet(new("controller"), BulletinKind.Config), """{"draining":["line-2"]}""");

        await tab.UntilAsync($"{States} === 'line-2 init'");
        await tab.UntilTextAsync(".agent .runs", "drained");
    }

    /// <summary>An agent whose birth has what released agents send, and <paramref name="more"/>.</summary>
    internal static async Task<MqttSession> JoinAsync(WatchedFleet fleet, string name, string more = "")
    {
        var agent = await fleet.AddAgentAsync(name);
        await AnnounceAsync(agent, more);
        return agent;
    }

    /// <inheritdoc cref="JoinAsync"/>
    internal static Task AnnounceAsync(MqttSession agent, string more = "") =>
        NoteAsync(
            agent,
            BulletinTopic.OfFleet(agent.Agent, BulletinKind.Birth),
            $$"""
            {"agent":"{{agent.Agent}}","incarnation":1,"version":"flame-edge-agent 0.7.1 (linux-x64, native)","limits":{},
             "hardware":{"architecture":"x64","cores":2,"memoryBytes":1000000,"freeStorageBytes":1000000} {{more}} }
            """
        );

    private static Task NoteAsync(MqttSession agent, BulletinTopic topic, string json) =>
        agent.Bulletin.PostAsync(topic, Encoding.UTF8.GetBytes(json), TestContext.Current.CancellationToken);
}
