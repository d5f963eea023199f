using FlameEdge.Testing;
using FlameEdge.View.Tests.Browsing;

namespace FlameEdge.View.Tests.FirstDay;

/// <summary>The file that <c>watch --file</c> leaves, opened without a server.</summary>
[Trait("group", "all")]
public sealed class ReplayPageTests(Chromium chromium)
{
    private const string Field = "heat</script><img src=x>@@";

    [Fact]
    public async Task The_page_has_each_curve_and_zooms_to_an_alarm_and_names_stay_text()
    {
        using var files = new TemporaryFolder();
        using var gateway = new GatewayFolder();
        var start = new DateTimeOffset(2026, 3, 2, 0, 0, 0, TimeSpan.Zero);
        var rows = Enumerable
            .Range(0, 1500)
            .Select(row => $"{start.AddMinutes(10 * row):O},{row % 5},{(row / 30 == 40 ? 90 : 20) + (row % 3)}");
        await File.WriteAllLinesAsync(files["oven.csv"], rows.Prepend($"time,amps,{Field}"), TestContext.Current.CancellationToken);

        await gateway.RunAsync("watch", "--file", files["oven.csv"], "--out", files.Path);
        await using var tab = await chromium.OpenAsync(new(files["alarms.html"]), width: 390);

        await tab.UntilAsync("document.querySelector('.plot svg')?.textContent.includes('amps')");
        Assert.Contains($"{Field} is from 20 to 92", await tab.TextAsync(".chart .unseen"), StringComparison.Ordinal);
        Assert.Contains($"{Field} mean is 9", await tab.TextAsync("#replay-alarms button"), StringComparison.Ordinal);
        await tab.Page.ClickAsync("#replay-alarms button");
        await tab.UntilAsync("!document.querySelector('.zoom [aria-disabled=true]')");
        Assert.Equal("0,390", await tab.ReadAsync("[document.images.length, document.documentElement.scrollWidth]"));
    }
}
