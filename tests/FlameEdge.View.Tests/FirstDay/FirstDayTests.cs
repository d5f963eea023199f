using System.Text.Json.Nodes;
using FlameEdge.Agent;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.View.Tests.Browsing;

namespace FlameEdge.View.Tests.FirstDay;

/// <summary>Three gateways at a mosquitto with unknown sensors. A person types one command on each, and then only uses the page.</summary>
[Trait("group", "all")]
public sealed class FirstDayTests(Chromium chromium) : IDisposable
{
    // A change is a question from the 30th window on, and a window has four messages.
    private const int HealthyMessages = 32 * 4;

    private readonly GatewayFolder[] _folders = [new(), new(), new()];
    private readonly PlantSensors _plant = new();

    public void Dispose() => Array.ForEach(_folders, static folder => folder.Dispose());

    [Fact]
    public async Task A_fault_that_is_named_at_one_gateway_reaches_the_webhook_of_another_once()
    {
        Assert.SkipWhen(Mosquitto.Find() is null, Mosquitto.Absent);
        await using var mosquitto = await Mosquitto.StartAsync();
        await using var webhook = new WebhookServer();
        var broker = $"mqtt://127.0.0.1:{mosquitto.Port}";
        await using var sensors = new BackgroundLoop(token => _plant.RunAsync(new(broker), token));
        var start = TimeProvider.System.GetTimestamp();

        // All start together, as after a power cut.
        await using var first = Watch(1, broker, "zigbee2mqtt/#", "tele/#");
        await using var second = Watch(2, broker, "--notify", webhook.Url.AbsoluteUri);
        await using var third = Watch(3, broker);
        var controllers = await Task.WhenAll(new[] { first, second, third }.Select(static one => one.SaidAsync("The controller runs")));
        Assert.Single(controllers, static line => line.EndsWith("runs here.", StringComparison.Ordinal));
        await using (var tab = await chromium.OpenAsync(new((await first.SaidAsync("Page: "))["Page: ".Length..])))
        {
            await LearnTogetherAsync(tab);
            await NameFaultAsync(tab, first);
            await tab.GoToPartAsync("job=cnc");
            await tab.UntilAsync(@"/gw-1 lends bearing, \d+ bytes to gw-2/.test(document.querySelector('.arrows')?.textContent)");
            _plant.SetWorn(2, isWorn: true);
            await second.SaidAsync("ALARM  cnc-2: looks like bearing, known from gw-1");
            await tab.GoToPartAsync("devices=all");
            await tab.UntilAsync($"document.querySelector('{RowOf(2)} .why')?.innerText.includes('known from gw-1')");
        }

        await Eventually.HoldsAsync(() => webhook.Requests.Count > 1);
        TestContext.Current.TestOutputHelper?.WriteLine($"The story took {TimeProvider.System.GetElapsedTime(start)}.");
        var health = await _folders[0].RunAsync("doctor");
        await RestartAsync(second, _folders[1]);

        Assert.Equal(2, controllers.Count(static line => line.EndsWith("runs in another process.", StringComparison.Ordinal)));
        Assert.Equal(["test", "began"], webhook.Requests.Select(static request => $"{JsonNode.Parse(request.Body)!["state"]}"));
        Assert.Contains("cnc-2: looks like bearing", webhook.Requests[1].Body, StringComparison.Ordinal);
        Assert.Contains("gw-3", health, StringComparison.Ordinal);
        Assert.DoesNotContain("BAD", health, StringComparison.Ordinal);
        third.Signal("TERM");
        Assert.DoesNotContain("ALARM", (await third.EndAsync()).Output, StringComparison.Ordinal);
    }

    private static string RowOf(int number) => $"#devices .device[data-id=\"gw-{number}/cnc/cnc-{number}\"]";

    private static async Task LearnTogetherAsync(Tab tab)
    {
        const string Button = "document.querySelector('button[aria-label=\"Learn together: cnc\"]')";
        await tab.GoToPartAsync("devices=all");
        foreach (var number in Enumerable.Range(1, 3))
        {
            await tab.UntilAsync($"document.querySelector('{RowOf(number)}')?.dataset.state === 'learning'");
        }

        await tab.UntilAsync($"{Button}?.parentElement.innerText.includes('on 3 gateways')");
        await tab.PressUntilTakenAsync(() => tab.Page.EvaluateExpressionAsync($"{Button}.click()"));

        // The button goes when the job exists, even if the answer comes too late for the page on a busy machine.
        await tab.UntilAsync($"location.hash === '#job=cnc' || !{Button}");
    }

    // The alarm goes on after the restart, and its message is confirmed.
    private static async Task RestartAsync(RunningProgram gateway, GatewayFolder folder)
    {
        gateway.Signal("TERM");
        Assert.Equal(ExitCode.Ok, (await gateway.EndAsync()).Code);
        await using var again = folder.Start("watch", "--port", "0");
        await again.SaidAsync("gw-2 goes on with cnc.");
        await Eventually.HoldsAsync(async () =>
            (await folder.RunAsync("live", "--list", "--agent", "gw-2")).Contains("bearing", StringComparison.Ordinal)
        );
        again.Signal("TERM");
        await again.EndAsync();
    }

    private async Task NameFaultAsync(Tab tab, RunningProgram gateway)
    {
        var healthy = _plant.Messages + HealthyMessages;
        await Eventually.HoldsAsync(() => _plant.Messages >= healthy);
        _plant.SetWorn(1, isWorn: true);
        await gateway.SaidAsync("cnc-1: vib_rms went from");
        await tab.GoToPartAsync("open=gw-1/cnc/cnc-1");
        await tab.UntilAsync("document.querySelector('.details .question .another input')?.checkVisibility()");
        await tab.Page.TypeAsync(".details .question .another input", "bearing");
        await tab.PressUntilTakenAsync(() => tab.Page.ClickAsync(".details .question .another button"));
        await tab.UntilAsync(@"/Kept: \d\d+ rows of bearing, \d\d+ of ok/.test(document.querySelector('.details > .report').innerText)");
        _plant.SetWorn(1, isWorn: false);
    }

    private RunningProgram Watch(int number, string broker, params string[] more) =>
        _folders[number - 1]
            .Start(["watch", $"factory/+/cnc-{number}/#", .. more, "--broker", broker, "--name", $"gw-{number}", "--port", "0"]);
}
