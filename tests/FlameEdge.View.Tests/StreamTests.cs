using System.Net;
using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Testing;
using FlameEdge.View.Serving;
using static FlameEdge.View.Tests.OpenPage;

namespace FlameEdge.View.Tests;

/// <summary>What the server sends to a page.</summary>
[Trait("group", "broker")]
public class StreamTests
{
    [Fact]
    public async Task A_page_gets_all_devices_then_the_changed_one()
    {
        await using var page = await OpenAsync(Showing("Press 1", "healthy"), Showing("Press 2", "healthy"), Showing("Press 3", "healthy"));
        await using (var first = await EventReader.OpenAsync(page.Browser))
        {
            await first.RowAsync(static row => IdOf(row) == "line-1/presses/press-3"); // The server knows all.
        }

        await using var events = await EventReader.OpenAsync(page.Browser);
        var (kind, status) = await events.NextAsync();
        Assert.Equal(
            ("status", true, page.Broker.Uri.OriginalString),
            (kind, status.GetProperty("connected").GetBoolean(), status.GetProperty("broker").GetString())
        );
        (kind, var rows) = await events.NextAsync();
        Assert.Equal("devices", kind);
        Assert.Equal(
            ["line-1/presses/press-1", "line-1/presses/press-2", "line-1/presses/press-3"],
            rows.EnumerateArray().Select(IdOf).Order(StringComparer.Ordinal)
        );

        await page.PostAsync("press-2", Showing("Press 2", "worn"));
        (kind, rows) = await events.NextAsync();
        while (kind == "status")
        {
            (kind, rows) = await events.NextAsync();
        }

        var changed = Assert.Single(rows.EnumerateArray());
        Assert.Equal(
            ("line-1/presses/press-2", "worn", "ok", "2026-03-01T12:00:00Z"),
            (IdOf(changed), changed.GetProperty("class").GetString(), ConditionOf(changed), changed.GetProperty("since").GetString())
        );
    }

    [Fact]
    public async Task A_device_that_is_gone_leaves_the_page()
    {
        await using var page = await OpenAsync(Showing("Press 1", "healthy"));
        await using var events = await EventReader.OpenAsync(page.Browser);
        await events.RowAsync(static row => ConditionOf(row) == "ok");

        await page.Line.Live.ClearAsync(new(new("line-1"), "presses", "press-1", LiveKind.State), TestContext.Current.CancellationToken);

        Assert.Equal("line-1/presses/press-1", IdOf(await events.RowAsync(static row => ConditionOf(row) == "gone")));
    }

    [Fact]
    public async Task A_devices_texts_and_numbers_harm_no_page()
    {
        const string Name = "<img src=x onerror=alert(1)>";
        await using var page = await OpenAsync();
        await page.PostAsync(
            "press-1",
            LiveKind.State,
            Encoding.UTF8.GetBytes(
                $$"""{"device":"{{Name}}","class":"</script>\n\ndata: {}","unusual":1e999,"since":"2026-03-01T12:00:00Z"}"""
            )
        );
        await using var events = await EventReader.OpenAsync(page.Browser);

        var row = await events.RowAsync(static row => IdOf(row) == "line-1/presses/press-1");

        Assert.Equal((Name, "</script>\n\ndata: {}"), (row.GetProperty("name").GetString(), row.GetProperty("class").GetString()));
        Assert.Equal(JsonValueKind.Null, row.GetProperty("unusual").ValueKind);
        Assert.DoesNotContain('<', row.GetRawText());
    }

    [Fact]
    [Trait("long", "reaction-times")]
    public async Task A_lost_broker_shows_within_10_seconds()
    {
        await using var page = await OpenAsync(Showing("Press 1", "healthy"));
        await using var events = await EventReader.OpenAsync(page.Browser);
        await events.RowAsync(static row => ConditionOf(row) == "ok");

        var before = TimeProvider.System.GetTimestamp();
        await page.Broker.DisposeAsync();
        while (await events.NextAsync() is not ("status", var status) || status.GetProperty("connected").GetBoolean())
        {
            // It was still there.
        }

        TimeTaken.AtMost(TimeSpan.FromSeconds(10), before);
    }

    [Fact]
    public async Task Sixteen_pages_can_be_open()
    {
        await using var page = await OpenAsync();
        var streams = new List<EventReader>();
        for (var i = 0; i < EventStreams.MaxPages; i++)
        {
            streams.Add(await EventReader.OpenAsync(page.Browser));
        }

        using var refused = await page.Browser.GetAsync(new Uri("/api/devices", UriKind.Relative), TestContext.Current.CancellationToken);

        Assert.Equal(HttpStatusCode.ServiceUnavailable, refused.StatusCode);
        foreach (var stream in streams)
        {
            await stream.DisposeAsync();
        }
    }

    private static LiveState Showing(string name, string @class) =>
        new()
        {
            Device = name,
            Class = @class,
            Since = Noon,
            Time = Noon,
        };

    private static string? IdOf(JsonElement row) => row.GetProperty("id").GetString();

    private static string? ConditionOf(JsonElement row) => row.GetProperty("condition").GetString();
}
