using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Mqtt;
using static FlameEdge.View.Tests.Browsing.WatchedFleet;

namespace FlameEdge.View.Tests.Browsing;

/// <summary>A device's own page in a real browser: its chart, what it saves, and what people say about a marked time.</summary>
[Trait("group", "all")]
public class DevicePageTests(Chromium chromium)
{
    private const string Signal = "=heat, mean";
    private const string Plot = "document.querySelector('#device-view .plot')";
    private static readonly DateTimeOffset s_start = TimeProvider.System.GetUtcNow().AddMinutes(-60);

    [Fact]
    public async Task A_keyboard_alone_marks_a_time_and_labels_it()
    {
        await using var fleet = await StartAsync();
        await using var agent = await RememberingAsync(fleet);
        await using var tab = await OpenAsync(fleet);
        var posted = await NextMessage.ListenAsync(agent.Session, "press-1", LiveKind.Answer);

        await tab.Page.FocusAsync("#device-view .plot");
        await tab.Page.Keyboard.PressAsync("Home");
        await tab.Page.Keyboard.PressAsync("ArrowRight");
        Assert.Contains($"{Signal} 1", await tab.ReadAsync($"{Plot}.getAttribute('aria-valuetext')"), StringComparison.Ordinal);
        await tab.Page.Keyboard.DownAsync("Shift");
        await tab.Page.Keyboard.PressAsync("ArrowRight");
        await tab.Page.Keyboard.PressAsync("ArrowRight");
        await tab.Page.Keyboard.UpAsync("Shift");
        Assert.Contains("from=", await tab.ReadAsync("location.hash"), StringComparison.Ordinal);
        await tab.PressUntilTakenAsync(() => tab.PressAsync("worn"));

        Assert.Equal($$"""{"from":"{{TextOf(1)}}","to":"{{TextOf(3)}}","class":"worn","before":"fine"}""", await posted);
        await tab.UntilAsync("document.querySelector('.period .report').textContent.startsWith('Sent: worn')");
    }

    [Fact]
    public async Task A_remembered_false_alarm_is_listed_and_taken_back()
    {
        await using var fleet = await StartAsync();
        await using var agent = await RememberingAsync(fleet);
        await using var tab = await OpenAsync(fleet);
        await tab.UntilAsync("document.querySelector('.remembered td')?.textContent === '<b>heat</b> up to 4 too high'");

        await tab.PressUntilTakenAsync(() => tab.PressAsync("Take back"));

        await tab.UntilAsync("document.querySelector('.remembered .report').textContent === 'Sent: unlearn f17.'");
    }

    [Fact]
    public async Task A_chart_is_saved_as_a_table_and_as_a_picture()
    {
        await using var fleet = await StartAsync();
        await using var agent = await RememberingAsync(fleet);
        await using var tab = await OpenAsync(fleet);

        // A missing value interrupts the line, and a colour is no matter of CSS.
        Assert.Equal("2", await tab.ReadAsync($"{Plot}.querySelector('path').getAttribute('d').split('M').length - 1"));
        Assert.StartsWith("#", await tab.ReadAsync($"{Plot}.querySelector('path').getAttribute('stroke')"), StringComparison.Ordinal);

        // Where the browser would save a file, the test reads it.
        await tab.Page.EvaluateExpressionAsync(
            """
            HTMLAnchorElement.prototype.click = function () { window.saved = this; };
            const addressOf = URL.createObjectURL;
            URL.createObjectURL = file => { window.file = file; return addressOf(file); };
            """
        );
        await tab.PressAsync("Table");
        await tab.UntilAsync("window.saved?.download.endsWith('.csv')");
        Assert.Matches("^Press-1-signals-[0-9]{8}-[0-9]{4}[.]csv$", await tab.ReadAsync("saved.download"));
        var lines = (await tab.Page.EvaluateExpressionAsync<string>("file.text()")).Split("\r\n");
        Assert.Equal(
            ["time,\"'=heat, mean\",state", $"{TextOf(0, ".000Z")},0.123457,\"'=1+1, worn\""],
            lines.Take(2).Select(static line => line.TrimStart('\ufeff'))
        );
        Assert.Equal($"{TextOf(4, ".000Z")},,\"'=1+1, worn\"", lines[5]);

        await tab.PressAsync("Picture");
        await tab.UntilAsync("window.saved?.download.endsWith('.png')");
        var colours = await tab.Page.EvaluateExpressionAsync<string>(
            """
            (async () => {
              const picture = new Image();
              picture.src = saved.href;
              await picture.decode();
              const canvas = document.createElement("canvas");
              [canvas.width, canvas.height] = [picture.width, picture.height];
              const pen = canvas.getContext("2d");
              pen.drawImage(picture, 0, 0);
              const dots = new Uint32Array(pen.getImageData(0, 0, picture.width, picture.height).data.buffer);
              return `${picture.width} ${new Set(dots).size > 20} ${dots[0] === 0xffffffff}`;
            })()
            """
        );
        Assert.Equal("2400 true true", colours); // Wide enough for a report, with more than a ground, and that is white by day.
    }

    [Theory]
    [InlineData(360)]
    [InlineData(2560)]
    public async Task A_device_fits_a_window_of_any_width(int width)
    {
        await using var fleet = await StartAsync();
        await using var agent = await RememberingAsync(fleet);
        await using var tab = await OpenAsync(fleet, width);

        Assert.Equal("true", await tab.ReadAsync("document.documentElement.scrollWidth <= innerWidth"));
    }

    [Fact]
    public async Task A_device_that_is_gone_and_an_agent_that_is_lost_are_shown()
    {
        await using var fleet = await StartAsync();
        await using var agent = await RememberingAsync(fleet);
        await using var tab = await OpenAsync(fleet);

        await tab.Page.EvaluateExpressionAsync("location.hash = '#device=line-1/presses/press-9'");
        await tab.UntilAsync("document.querySelector('#device-view .why').textContent.startsWith('No agent reports this device')");
        await tab.Page.EvaluateExpressionAsync("location.hash = '#device=line-1/presses/press-1'");
        await agent.Session.DisposeAsync();
        await tab.UntilAsync("document.querySelector('#device-view .note')?.textContent.startsWith(\"The agent 'line-1' is lost\")");
    }

    private static string TextOf(int minute, string end = "Z") => $"{s_start.AddMinutes(minute):yyyy-MM-ddTHH:mm:ss}{end}";

    private async Task<Tab> OpenAsync(WatchedFleet fleet, int width = 1280)
    {
        var tab = await chromium.OpenAsync(fleet.AddressOf("device=line-1/presses/press-1&hours=8"), width);
        await tab.UntilAsync($"{Plot}?.querySelector('path') != null");
        return tab;
    }

    private static async Task<RememberingAgent> RememberingAsync(WatchedFleet fleet)
    {
        var agent = await fleet.AddAgentAsync("line-1");
        await PostAsync(agent, "press-1", new() { Device = "Press 1", Since = OpenPage.Noon });
        return new(
            agent,
            $$"""
            "values":["{{Signal}}"],"usual":[[0,2]],"rows":[["{{TextOf(0)}}",0.123457],["{{TextOf(1)}}",1],["{{TextOf(2)}}",2],["{{TextOf(
                3
            )}}",3],["{{TextOf(4)}}",null],["{{TextOf(5)}}",5],["{{TextOf(6)}}",6]],
            "states":[{"time":"{{TextOf(0)}}","kind":"class","text":"=1+1, worn"}],"classes":["fine","worn"],
            "falseAlarms":[{"id":"f17","time":"2026-05-03T10:00:00Z","until":"2027-06-07T10:00:00Z","text":"<b>heat</b> up to 4 too high"}]
            """
        );
    }
}
