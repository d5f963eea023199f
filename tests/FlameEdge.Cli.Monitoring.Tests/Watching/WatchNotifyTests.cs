using System.CommandLine;
using FlameEdge.Cli.Watching;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Watching;

/// <summary>What the options of <c>watch</c> about notifications write into its settings.</summary>
[Trait("group", "broker")]
public sealed class WatchNotifyTests : IAsyncDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly WebhookServer _server = new();
    private readonly TestOutput _output = new();
    private readonly GatewayFile _file;

    public WatchNotifyTests()
    {
        _file = new(new(_folder.Path), new(), FlameEdgeHost.PartsOf(null, null).Roles.Kinds);
        _file.Create("gw-1");
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        await _output.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task Options_change_one_webhook_and_last_and_only_a_new_address_or_format_is_tested()
    {
        await File.WriteAllTextAsync(_folder["url"], _server.Url.AbsoluteUri, TestContext.Current.CancellationToken);
        var request = new NotifyRequest { Address = _server.Url, File = _folder["url"] };
        await KeepAsync(request with { SendsQuestions = true, HeartbeatFile = _folder["beat"] });
        await KeepAsync(new() { Format = "ntfy", RepeatAfter = "30m" });
        await KeepAsync(request);

        var json = _file.ReadJson();
        Assert.Empty(_file.Read().Problems);
        Assert.Equal(
            [_folder["url"], "true", "ntfy", "30m"],
            Assert.Single(json["notify"]!.AsArray())!.AsObject().Select(static key => $"{key.Value}")
        );
        Assert.Equal(_folder["beat"], $"{json["heartbeat"]?["urlFile"]}");
        Assert.Equal([false, true], _server.Requests.Select(static one => one.Headers.ContainsKey("X-Title")));
        Assert.DoesNotContain(WebhookServer.Secret, $"{json} {_output}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_address_of_an_earlier_version_keeps_its_format()
    {
        const string Address = "http://ntfy.localhost:1/plant";
        await File.WriteAllTextAsync(_folder["notify-url"], Address, TestContext.Current.CancellationToken);
        _file.Add([("notify", new() { ["urlFile"] = "notify-url" })]);
        await KeepAsync(new() { Address = new(Address) });

        Assert.Equal("""[{"urlFile":"notify-url"}]""", _file.ReadJson()["notify"]?.ToJsonString());
    }

    [Fact]
    public async Task The_format_of_a_service_does_not_follow_to_another_server()
    {
        await File.WriteAllTextAsync(_folder["notify-url"], "http://ntfy.localhost:1/plant", TestContext.Current.CancellationToken);
        await File.WriteAllTextAsync(_folder["url"], _server.Url.AbsoluteUri, TestContext.Current.CancellationToken);
        _file.Add([("notify", new() { ["urlFile"] = "notify-url", ["format"] = "ntfy" })]);
        await KeepAsync(new() { Address = _server.Url, File = _folder["url"] });

        Assert.Single(_file.ReadJson()["notify"]!.AsArray());
        Assert.Equal("application/json", Assert.Single(_server.Requests).Headers["Content-Type"]);
    }

    [Fact]
    public async Task The_address_of_the_page_lasts_without_its_secrets_until_it_is_turned_off()
    {
        var verb = new Command("watch");
        var arguments = new NotifyArguments(verb);
        await File.WriteAllTextAsync(_folder["url"], _server.Url.AbsoluteUri, TestContext.Current.CancellationToken);
        var parsed = verb.Parse(["--page-url", "https://anna:hush@plant.example:8470/?key=hush#jobs=all"]);
        parsed.InvocationConfiguration.Error = _output;
        await KeepAsync(arguments.Read(parsed));
        await KeepAsync(arguments.Read(verb.Parse(["--notify-file", _folder["url"], "--notify-format", "text"])));

        Assert.EndsWith("\nhttps://plant.example:8470/", Assert.Single(_server.Requests).Body, StringComparison.Ordinal);
        Assert.Contains("neither stored nor sent", $"{_output}", StringComparison.Ordinal);
        Assert.DoesNotContain("hush", $"{_file.ReadJson()} {_output}", StringComparison.Ordinal);
        await KeepAsync(arguments.Read(verb.Parse(["--page-url", "off"])));
        Assert.False(_file.ReadJson().ContainsKey("pageUrl"));
    }

    private async Task KeepAsync(NotifyRequest request)
    {
        var time = new TestClock();
        var screen = new WatchScreen(new() { Output = _output, Error = _output }, time);
        await new WatchNotify(new(_folder.Path), _file, screen, time).KeepAsync(request, TestContext.Current.CancellationToken);
    }
}
