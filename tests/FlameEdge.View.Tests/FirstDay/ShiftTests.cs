using System.Text.Json.Nodes;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.View.Tests.Browsing;

namespace FlameEdge.View.Tests.FirstDay;

/// <summary>What a webhook and the settings get when a person works on the page of a real gateway.</summary>
[Trait("group", "all")]
public sealed class ShiftTests(Chromium chromium) : IDisposable
{
    private readonly GatewayFolder _folder = new();
    private readonly PlantSensors _plant = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Only_an_alarm_that_nobody_has_taken_is_repeated_and_Set_writes_the_settings()
    {
        await using var mosquitto = await Mosquitto.StartAsync();
        await using var webhook = new WebhookServer();
        var broker = $"mqtt://127.0.0.1:{mosquitto.Port}";
        await using var sensors = new BackgroundLoop(token => _plant.RunAsync(new(broker), token));
        string[] notify = ["--notify", webhook.Url.AbsoluteUri, "--notify-repeat", "1m"];
        await using var gateway = _folder.Start([
            "watch",
            "factory/#",
            "--broker",
            broker,
            "--name",
            "gw",
            "--port",
            "0",
            "--listen",
            "5s",
            .. notify,
        ]);
        await using var tab = await chromium.OpenAsync(new((await gateway.SaidAsync("Page: "))["Page: ".Length..]));
        await tab.UntilAsync("document.querySelectorAll('.tile[data-state=learning]').length === 3");
        await NameFieldAsync(tab);

        // The reminders of the first two machines would be due before that of the third.
        await RaiseAsync(tab, webhook, 1);
        await PressAsync(tab, "Acknowledge");
        await tab.UntilAsync("document.querySelector('.device.open').dataset.state === 'seen'");
        await RaiseAsync(tab, webhook, 2);
        await PressAsync(tab, "Pause");
        await SentAsync(webhook, "cnc-2 ended paused");
        await RaiseAsync(tab, webhook, 3);
        var before = webhook.Requests.Count;
        await tab.Page.TypeAsync(".device.open .noting input", "it rattles");
        await tab.PressUntilTakenAsync(() => tab.Page.Keyboard.PressAsync("Enter"));
        await SentAsync(webhook, "cnc-3 reminder");
        Assert.Equal(["cnc-3 reminder"], MessagesOf(webhook).Skip(before).Distinct(StringComparer.Ordinal));
        Assert.Contains("Vibration is ", webhook.Requests[^1].Body, StringComparison.Ordinal);

        _plant.SetWorn(3, isWorn: false);
        var sound = _plant.Messages + 8;
        await Eventually.HoldsAsync(() => _plant.Messages >= sound);
        await tab.Page.TypeAsync(".device.open .noting input", "new bearing");
        await PressAsync(tab, "Repaired");
        await SentAsync(webhook, "cnc-3 ended repaired");
        Assert.Contains("new bearing", await _folder.RunAsync("alarms", "--timeout", "100"), StringComparison.Ordinal);
    }

    private static IEnumerable<string> MessagesOf(WebhookServer webhook) =>
        webhook
            .Requests.Select(static request => JsonNode.Parse(request.Body)!)
            .Select(static body => $"{body["device"]} {body["state"]} {body["reason"]}".Trim());

    private static Task SentAsync(WebhookServer webhook, string message) =>
        Eventually.HoldsAsync(() => MessagesOf(webhook).Contains(message), () => string.Join('\n', MessagesOf(webhook)), message);

    private static Task PressAsync(Tab tab, string button) => tab.PressUntilTakenAsync(() => tab.PressAsync(button));

    private async Task RaiseAsync(Tab tab, WebhookServer webhook, int machine)
    {
        _plant.SetWorn(machine, isWorn: true);
        var device = $"cnc-{machine}";
        var row = $".device.open[data-id$={device}]";
        await tab.GoToPartAsync($"open=gw/cnc/{device}");
        await tab.UntilAsync($"document.querySelector('{row} .limiting') !== null");
        await tab.Page.TypeAsync($"{row} [aria-label=Field]", "vib_rms");
        await tab.Page.TypeAsync($"{row} [aria-label=Limit]", "3");
        await PressAsync(tab, "Set limit");
        await SentAsync(webhook, $"{device} began");
        await tab.UntilAsync($"document.querySelector('{row}').dataset.state === 'alarm'");
    }

    private async Task NameFieldAsync(Tab tab)
    {
        const string Name = "[aria-label=\"The name of vib_rms\"]";
        await tab.PressAsync("Fields");
        await tab.UntilAsync($"document.querySelector('{Name}') !== null");
        Assert.Equal("null", await tab.ReadAsync("document.querySelector('[aria-label=\"Add ts\"]')"));
        await tab.Page.TypeAsync(Name, "Vibration");
        await tab.Page.ClickAsync("[aria-label='Leave out coolant_bar']");
        Assert.Equal("Leave out coolant_bar?", await tab.ConfirmAsync());
        await tab.UntilTextAsync("#fields-view > .report", "cnc: coolant_bar is left out.");

        await tab.Page.FocusAsync(Name);
        await tab.Page.Keyboard.PressAsync("Enter");

        await tab.UntilTextAsync("#fields-view > .report", "cnc: the name and the unit of vib_rms are saved.");
        var settings = JsonNode.Parse(await File.ReadAllTextAsync(_folder["flame-edge/agent.json"], TestContext.Current.CancellationToken));
        Assert.Equal("Vibration", $"{settings?["monitors"]?[0]?["shown"]?["vib_rms"]?["name"]}");
        await tab.GoToPartAsync("open=gw/cnc/cnc-1");
        await tab.UntilAsync("document.querySelector('.device.open .values').innerText.includes('Vibration')");
    }
}
