using System.Net.ServerSentEvents;
using System.Text.Json;
using FlameEdge.Testing;

namespace FlameEdge.View.Tests;

/// <summary>Reads what the server sends to a page.</summary>
internal sealed class EventReader : IAsyncDisposable
{
    private static readonly TimeSpan s_patience = Eventually.Limit;
    private readonly Stream _stream;
    private readonly CancellationTokenSource _bound = new(s_patience);
    private readonly IAsyncEnumerator<SseItem<string>> _events;

    private EventReader(Stream stream)
    {
        _stream = stream;
        _events = SseParser.Create(stream).EnumerateAsync(_bound.Token).GetAsyncEnumerator(_bound.Token);
    }

    public static async Task<EventReader> OpenAsync(HttpClient browser, string path = "/api/devices") =>
        new(await browser.GetStreamAsync(new Uri(path, UriKind.Relative), TestContext.Current.CancellationToken));

    /// <summary>The next event of any kind.</summary>
    public async Task<(string Kind, JsonElement Data)> NextAsync()
    {
        Assert.True(await _events.MoveNextAsync(), "the stream has ended");
        return (_events.Current.EventType, JsonElement.Parse(_events.Current.Data));
    }

    /// <summary>The next row for which this holds.</summary>
    public async Task<JsonElement> RowAsync(Func<JsonElement, bool> holds)
    {
        while (true)
        {
            var (kind, data) = await NextAsync();
            if (kind is "devices" or "jobs" && data.EnumerateArray().Where(holds).ToList() is [var row, ..])
            {
                return row;
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _bound.CancelAsync();
        await _events.DisposeAsync();
        await _stream.DisposeAsync();
        _bound.Dispose();
    }
}
