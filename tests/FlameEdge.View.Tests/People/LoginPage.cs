using System.Net;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;

namespace FlameEdge.View.Tests.People;

/// <summary>A page at a broker with the agent <c>line-1</c>. Anna may act, and Vera may view.</summary>
internal sealed class LoginPage : IAsyncDisposable
{
    public const string Password = "pump-in-the-yard";
    public const string Press1 = "line-1/presses/press-1";

    // One iteration keeps the tests quick.
    private static readonly PasswordHasher<string> s_hasher = new(Options.Create(new PasswordHasherOptions { IterationCount = 1 }));
    private readonly TemporaryFolder _folder = new();
    private readonly List<HttpClient> _browsers = [];
    private readonly EmbeddedBroker _broker;
    private ViewServer? _server;
    private string? _url;

    private LoginPage(EmbeddedBroker broker, MqttSession line)
    {
        _broker = broker;
        Line = line;
    }

    public static string Anna { get; } = LineOf("Anna", "act");

    public static string Vera { get; } = LineOf("Vera", "view");

    public MqttSession Line { get; }

    public ViewServer Server => _server ?? throw new InvalidOperationException("the page has not started");

    public Uri Root => new(Server.Address, "/");

    public static string LineOf(string name, string right, string password = Password) =>
        $"{name}:{right}:{s_hasher.HashPassword(name, password)}";

    /// <param name="hasPassword">True for a page that also has one password for all.</param>
    /// <param name="url">The value of <c>--page-url</c>.</param>
    public static async Task<LoginPage> StartAsync(bool hasPassword = false, TimeProvider? time = null, string? url = null)
    {
        var broker = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions());
        var page = new LoginPage(broker, await MqttSession.ConnectAsync(new MqttOptions { Broker = broker.Uri }, new("line-1")));
        page._url = url;
        page.SetPeople(Anna, Vera);
        await page.RestartAsync(hasPassword, time);
        return page;
    }

    public async Task RestartAsync(bool hasPassword = false, TimeProvider? time = null, bool hasNewKey = false)
    {
        await (_server?.DisposeAsync() ?? default);
        await File.WriteAllTextAsync(_folder["password"], Password, TestContext.Current.CancellationToken);
        var settings = new ConfigurationBuilder().AddInMemoryCollection([
            // A test with its own clock gets no broker, because that clock stands still while the connection closes.
            new("FlameEdge:Mqtt:Broker", time is null ? _broker.Uri.OriginalString : "mqtt://127.0.0.1:1"),
            new("View:PeopleFile", _folder["people"]),
            new("View:SecretFile", _folder["secret"]),
            new("View:Url", _url),
            new("View:NewKey", hasNewKey ? "true" : null),
            new("View:PasswordFile", hasPassword ? _folder["password"] : null),
        ]);
        _server = await ViewServer.StartAsync(settings.Build(), TextWriter.Null, time ?? TimeProvider.System);
    }

    public void SetPeople(params string[] lines)
    {
        File.WriteAllLines(_folder["next"], lines);
        File.Move(_folder["next"], _folder["people"], overwrite: true);
    }

    /// <summary>Posts an open incident of <see cref="Press1"/>.</summary>
    public Task PostAsync(string id = "press-1") =>
        Line.Live.PostAsync(
            new(Line.Agent, "presses", id, LiveKind.State),
            JsonSerializer.SerializeToUtf8Bytes(
                new LiveState
                {
                    Device = id,
                    Since = OpenPage.Noon,
                    Alarm = true,
                    Text = "oil is 85, above the limit of 80",
                    Incident = new("i1", OpenPage.Noon, "oil is too hot", "new"),
                },
                LiveJson.Default.LiveState
            ),
            TestContext.Current.CancellationToken
        );

    /// <summary>A browser with its own cookies. With a name it has logged in.</summary>
    public async Task<HttpClient> BrowserAsync(string? name = null)
    {
        _browsers.Add(new(new SocketsHttpHandler { CookieContainer = new() }) { BaseAddress = Root, Timeout = Eventually.Limit });
        if (name is not null)
        {
            Assert.Equal(HttpStatusCode.NoContent, (await LogInAsync(_browsers[^1], name, Password)).Code);
        }

        return _browsers[^1];
    }

    public Task<(HttpStatusCode Code, string Text)> LogInAsync(HttpClient browser, string name, string password) =>
        PressAsync(browser, "/api/login", new { name, password });

    public async Task<(HttpStatusCode Code, string Text)> PressAsync(HttpClient browser, string path, object body)
    {
        using var request = OpenPage.Press(Root.GetLeftPart(UriPartial.Authority), new Uri(Root, path).AbsoluteUri, body);
        using var reply = await browser.SendAsync(request, TestContext.Current.CancellationToken);
        return (reply.StatusCode, await reply.Content.ReadAsStringAsync(TestContext.Current.CancellationToken));
    }

    /// <summary>Reads only the status, because a stream has no end.</summary>
    public async Task<HttpStatusCode> GetAsync(HttpClient browser, string path = "/")
    {
        using var reply = await browser.GetAsync(
            new Uri(Root, path),
            HttpCompletionOption.ResponseHeadersRead,
            TestContext.Current.CancellationToken
        );
        return reply.StatusCode;
    }

    public async ValueTask DisposeAsync()
    {
        _browsers.ForEach(static browser => browser.Dispose());
        await Server.DisposeAsync();
        await Line.DisposeAsync();
        await _broker.DisposeAsync();
        _folder.Dispose();
    }
}
