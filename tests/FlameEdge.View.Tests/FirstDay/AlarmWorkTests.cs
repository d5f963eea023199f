using FlameEdge.Agent;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.View.Tests.Browsing;
using FlameEdge.View.Tests.People;

namespace FlameEdge.View.Tests.FirstDay;

/// <summary>A person works with an alarm on the page of a real gateway, which is killed in between.</summary>
[Trait("group", "all")]
public sealed class AlarmWorkTests(Chromium chromium) : IDisposable
{
    private const string Note = "=1+1 <img src=x>";
    private const string Name = "<b>Änne</b>";
    private const string Row = "document.querySelector('.device[data-id$=cnc-1]')";
    private const string Events = "[...document.querySelectorAll('main:not([hidden]) .event')].map(one => one.textContent).join()";

    private readonly GatewayFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_limit_alarms_on_the_first_day_and_the_journal_and_the_key_outlast_a_kill()
    {
        await using var mosquitto = await Mosquitto.StartAsync();
        var broker = $"mqtt://127.0.0.1:{mosquitto.Port}";
        await using var sensors = new BackgroundLoop(token => new PlantSensors().RunAsync(new(broker), token));
        await using var first = _folder.Start("watch", "factory/#", "--broker", broker, "--name", "gw", "--port", "0", "--listen", "5s");
        var address = await AddressAsync(first);
        await using var tab = await chromium.OpenAsync(address);
        await WorkAsync(tab);

        await first.KillAsync();
        await using (var tool = _folder.Start("alarms"))
        {
            var (code, _, error) = await tool.EndAsync();
            Assert.Equal(ExitCode.TimedOut, code);
            Assert.Contains("the agent 'gw' ", error, StringComparison.Ordinal);
        }

        await using var second = _folder.Start("watch", "--port", "0");
        await tab.GoToAsync(new(await AddressAsync(second), $"{address.Query}#device=gw/cnc/cnc-1"));
        await tab.UntilAsync($"{Events} === 'Note,Acknowledged,Alarm,Limit' && document.querySelectorAll('.pins path').length === 4");
        await tab.UntilAsync("document.querySelector('#device-view').dataset.state === 'seen'");
        var rows = (await _folder.RunAsync("alarms", "--csv", "--timeout", "100"))
            .Split('\n')[1..^1]
            .Select(static line => line.Split(','));

        Assert.Equal(
            ["limit vib_rms above 1", "alarm  above the limit of 1\"", "acknowledged I am on it", $"note '{Note}", "gap  may be missing\""],
            rows.Select(static cells => $"{cells[4]} {cells[^1]}")
        );
        await using var person = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = new(broker), Prefix = "outside" },
            new("person"),
            cancellationToken: TestContext.Current.CancellationToken
        );

        // An answer needs a window.
        await tab.UntilAsync("document.querySelector('#device-view .values')?.textContent.includes('vib_rms') === true");
        await person.PublishAsync(
            "flameedge/live/gw/cnc/cnc-1/answer",
            """{"class":"baering","add":true}"""u8.ToArray(),
            false,
            TestContext.Current.CancellationToken
        );
        await LogInAsync(tab);
        await CorrectAsync(tab);
        await PauseAndRemoveAsync(tab);
        Assert.Equal(
            string.Join(',', Enumerable.Repeat(Name, 5)),
            await tab.ReadAsync("[...document.querySelectorAll('#journal-view .by')].map(one => one.textContent)")
        );
    }

    // The page runs already, and has no logins so far.
    private async Task LogInAsync(Tab tab)
    {
        await File.WriteAllTextAsync(_folder["secret"], LoginPage.Password, TestContext.Current.CancellationToken);
        Assert.Contains(
            "can log in",
            await _folder.RunAsync("people", "add", Name, "--may", "act", "--password-from", "secret"),
            StringComparison.Ordinal
        );
        await tab.GoToAsync(new(new(tab.Page.Url), "/login#device=gw/cnc/cnc-1"));
        await PeopleTests.LogInAsync(tab, Name);
    }

    private static async Task<Uri> AddressAsync(RunningProgram gateway) => new((await gateway.SaidAsync("Page: "))["Page: ".Length..]);

    private static async Task WorkAsync(Tab tab)
    {
        await tab.UntilAsync("document.querySelector('.tile[data-id$=cnc-1]')?.dataset.state === 'learning'");
        await tab.GoToPartAsync("open=gw/cnc/cnc-1");
        await SendAsync(tab, "Set limit", ("Field", "vib_rms"), ("Limit", "1"));
        await tab.UntilAsync($"{Row}.dataset.state === 'alarm'");
        await SendAsync(tab, "Acknowledge", ("Note", "I am on it"));
        await tab.UntilAsync($"{Row}.dataset.state === 'seen'");
        await SendAsync(tab, "Add note", ("Note", Note));
        await tab.UntilAsync($"{Row}.querySelector('.why').textContent.includes('{Note}')");
        await tab.PressAsync("Overview");
        await tab.UntilAsync($"document.querySelector('.card .handling').textContent.includes('{Note}')");
        await tab.UntilAsync("document.querySelector('.card .plot path') !== null");
        await tab.PressAsync("Journal");
        await tab.UntilTextAsync(".entries .text", Note);
    }

    private static async Task CorrectAsync(Tab tab)
    {
        const string Classes = "[...document.querySelector('main:not([hidden]) .corrections select').options].map(one => one.text).join()";
        await tab.PressAsync("Correct a label");
        await tab.UntilAsync($"{Classes} === 'baering'");
        await tab.Page.TypeAsync("main:not([hidden]) [aria-label='New name']", "bearing");
        await AskedAsync(tab, "Rename", "Rename baering to bearing?");
        await tab.UntilAsync($"{Classes} === 'bearing'");
        await AskedAsync(tab, "Undo the last answer", "Take back the answer bearing about cnc-1?");
        await tab.UntilAsync($"{Events}.includes('Taken back')");
        await AskedAsync(tab, "Remove class", "Remove the class bearing with all its labels?");
        await tab.UntilAsync($"{Classes} === ''");
    }

    private static async Task PauseAndRemoveAsync(Tab tab)
    {
        await SendAsync(tab, "Pause", ("Length of the pause", "3"), ("Unit of the pause", "d"));
        await tab.UntilAsync("document.querySelector('.journal').innerText.includes('for 3 days')");
        await AskedAsync(tab, "Remove…", "Remove cnc-1?");
        await tab.UntilAsync("document.querySelector('#device-view').innerText.includes('No agent reports this device')");
        await tab.PressAsync("Journal");
        await tab.UntilAsync($"{Events} === 'Removed,Ended,Paused,Class,Taken back,Class,Answered,Gap,Note,Acknowledged,Alarm,Limit'");
    }

    private static async Task AskedAsync(Tab tab, string button, string question)
    {
        await tab.PressUntilTakenAsync(() => tab.PressAsync(button));
        Assert.Equal(question, await tab.ConfirmAsync());
    }

    private static async Task SendAsync(Tab tab, string button, params (string Label, string Text)[] fields)
    {
        foreach (var (label, text) in fields)
        {
            await tab.UntilAsync($"document.querySelector('main:not([hidden]) [aria-label=\"{label}\"]').value = '{text}'");
        }

        await tab.PressUntilTakenAsync(() => tab.PressAsync(button));
        await tab.UntilAsync("document.querySelector('main:not([hidden]) .details > .report').innerText.startsWith('Sent')");
    }
}
