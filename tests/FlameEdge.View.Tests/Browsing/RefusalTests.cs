using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live;
using static FlameEdge.View.Tests.Browsing.WatchedFleet;

namespace FlameEdge.View.Tests.Browsing;

/// <summary>What an agent refuses, in a real browser at a real broker.</summary>
[Trait("group", "all")]
public class RefusalTests(Chromium chromium)
{
    private const string Report = "document.querySelector('.details .report').textContent";

    [Fact]
    public async Task The_page_reports_the_refusal_of_its_own_command_and_lists_that_of_another()
    {
        await using var fleet = await StartAsync();
        var agent = await fleet.AddAgentAsync("line-1");
        await PostAsync(agent, "press-1", new() { Device = "press-1", Since = OpenPage.Noon });
        var posted = await NextMessage.ListenAsync(agent, "press-1", LiveKind.Command);
        await using var tab = await chromium.OpenAsync(fleet.AddressOf("open=line-1/presses/press-1"));
        await tab.UntilAsync("document.querySelector('.pausing button')");
        await tab.UntilAsync($"{Report}.startsWith('Sen') || document.querySelector('.pausing button').click()");
        Assert.Equal("pause 8h", await posted);

        await RefuseAsync("1", "stop", "there is no such command");
        await tab.UntilAsync(
            $"document.querySelector('.details dl').textContent.includes('no such command') && {Report}.startsWith('Sent')"
        );

        await RefuseAsync("2", "pause 8h", "the pause is over");
        await tab.UntilAsync($"{Report} === 'Refused: the pause is over.'");

        Task RefuseAsync(string id, string command, string why) =>
            agent.Live.PostAsync(
                new(agent.Agent, "presses", "press-1", LiveKind.Refusal),
                JsonSerializer.SerializeToUtf8Bytes(
                    new LiveRefusal
                    {
                        Id = id,
                        Kind = "command",
                        Command = command,
                        Why = why,
                        Time = OpenPage.Noon,
                    },
                    LiveJson.Default.LiveRefusal
                ),
                TestContext.Current.CancellationToken
            );
    }
}
