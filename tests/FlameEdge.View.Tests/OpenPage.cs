using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Mqtt;
using Microsoft.Extensions.Configuration;

namespace FlameEdge.View.Tests;

/// <summary>A broker with the agent <c>line-1</c>, the page's server, and a browser that has opened the printed address.</summary>
internal sealed class OpenPage : IAsyncDisposable
{
    public static readonly DateTimeOffset Noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private readonly ViewServer _server;

    private OpenPage(EmbeddedBroker broker, MqttSession line, ViewServer server)
    {
        Broker = broker;
        Line = line;
        _server = server;
        Browser = NewBrowser();
    }

    /// <summary>Stops with the page; a test may stop it earlier.</summary>
    public EmbeddedBroker Broker { get; }

    /// <summary>The agent.</summary>
    public MqttSession Line { get; }

    /// <summary>Has the page's cookie.</summary>
    public HttpClient Browser { get; }

    /// <summary>The printed address.</summary>
    public Uri Address => _server.Address;

    /// <summary>The page's own origin, as browsers write it.</summary>
    public string Origin => Address.GetLeftPart(UriPartial.Authority);

    public static async Task<OpenPage> OpenAsync(params LiveState[] devices)
    {
        var broker = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions());
        var line = await MqttSession.ConnectAsync(new MqttOptions { Broker = broker.Uri }, new("line-1"));
        foreach (var (index, device) in devices.Index())
        {
            await PostAsync(line, $"press-{index + 1}", device);
        }

        var settings = new ConfigurationBuilder().AddInMemoryCollection([new("FlameEdge:Mqtt:Broker", broker.Uri.OriginalString)]).Build();
        var page = new OpenPage(broker, line, await ViewServer.StartAsync(settings, TextWriter.Null, TimeProvider.System));
        using var opened = await page.Browser.GetAsync(page.Address);
        return page;
    }

    /// <summary>A browser that nobody has given the key.</summary>
    public HttpClient NewBrowser() =>
        new(new SocketsHttpHandler { CookieContainer = new CookieContainer(), Expect100ContinueTimeout = Timeout.InfiniteTimeSpan })
        {
            BaseAddress = new(Origin),
            Timeout = TimeSpan.FromSeconds(30),
        };

    /// <summary>Posts what a device shows.</summary>
    public Task PostAsync(string id, LiveState device) => PostAsync(Line, id, device);

    /// <summary>Posts a message of any content.</summary>
    public Task PostAsync(string id, LiveKind kind, ReadOnlyMemory<byte> text) =>
        Line.Live.PostAsync(new(new("line-1"), "presses", id, kind), text, TestContext.Current.CancellationToken);

    /// <summary>Sends what a click on the page sends.</summary>
    public static HttpRequestMessage Press(string origin, string path, object body)
    {
        var request = new HttpRequestMessage(HttpMethod.Post, path) { Content = JsonContent.Create(body) };
        request.Headers.Add("Origin", origin);
        request.Headers.Add("X-FlameEdge", "1");
        return request;
    }

    /// <summary>
    /// Gives a request a body that is sent only if the server accepts its length.
    /// The server closes the connection after a body that is too long, so a client that still writes would miss the answer.
    /// </summary>
    public static void OfferBody(HttpRequestMessage request, object body)
    {
        request.Content?.Dispose();
        request.Content = new StringContent(JsonSerializer.Serialize(body), Encoding.UTF8, "application/json");
        request.Headers.ExpectContinue = true;
    }

    public async ValueTask DisposeAsync()
    {
        Browser.Dispose();
        await _server.DisposeAsync();
        await Line.DisposeAsync();
        await Broker.DisposeAsync();
    }

    private static Task PostAsync(MqttSession line, string id, LiveState device) =>
        line.Live.PostAsync(
            new(new("line-1"), "presses", id, LiveKind.State),
            JsonSerializer.SerializeToUtf8Bytes(device, LiveJson.Default.LiveState),
            TestContext.Current.CancellationToken
        );
}
