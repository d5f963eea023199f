using System.Net;
using System.Net.Sockets;
using System.Runtime.Versioning;
using FlameEdge.Agent.Settings;
using FlameEdge.Cli.Service;
using FlameEdge.Cli.Watching;
using FlameEdge.LiteDb;
using FlameEdge.Mqtt;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Cli.Tests.Service;

/// <summary>What <c>service</c> writes, keeps and takes back. <c>./test long service-guest</c> has a real systemd.</summary>
[Trait("group", "broker")]
[SupportedOSPlatform("linux")]
public sealed class ServiceVerbTests : IAsyncLifetime
{
    private readonly PlayedMachine _played = new();
    private EmbeddedBroker _broker = null!; // Set before each test.

    private string[] Install => ["install", "--broker", _broker.Uri.OriginalString];

    public async ValueTask InitializeAsync() => _broker = await EmbeddedBroker.StartAsync(new());

    public async ValueTask DisposeAsync()
    {
        await _broker.DisposeAsync();
        _played.Dispose();
    }

    [Fact]
    public async Task Watch_can_read_the_options_and_a_second_call_changes_only_what_it_names()
    {
        var first = await _played.CallAsync([
            .. Install,
            "--port",
            "0",
            "--notify",
            "http://127.0.0.1:1/secret",
            "--rebirth",
            "#",
            "hall 2/+",
        ]);
        var port = new ServiceSettings(_played.Machine.Settings).Port;
        await _played.CallAsync([.. Install, "--notify-repeat", "1h"]);

        var verbs = FlameEdgeHost.Verbs(FlameEdgeHost.PartsOf(null, null));
        var watch = verbs.Parse(["watch", $"@{_played.Machine.Settings}/options"]);
        var hook = watch.GetRequiredValue<string>("--notify-file");
        Assert.EndsWith($"Page: {PlayedMachine.Page}\n", first.Output, StringComparison.Ordinal);
        Assert.Empty(watch.Errors);
        Assert.True(watch.GetValue<bool?>("--rebirth"));
        Assert.Equal(["#", "hall 2/+"], watch.GetRequiredValue<string[]>("FILTER"));
        Assert.Equal((port, "1h"), (watch.GetValue<int?>("--port"), watch.GetValue<string>("--notify-repeat")));
        Assert.Equal("http://127.0.0.1:1/secret\n", await File.ReadAllTextAsync(hook));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead, File.GetUnixFileMode(hook));
        Assert.DoesNotContain("secret", _played.Options, StringComparison.Ordinal);

        var client = $"{_played.Machine.Settings}/flame-edge.json";
        Assert.Equal("--broker", Assert.Single(ClientSettings.Missing(verbs.Parse("alarms"), client)).Option);
        Assert.Empty(ClientSettings.Missing(verbs.Parse("watch"), client));
        Assert.Contains("Devices: none", (await _played.CallAsync("status")).Output, StringComparison.Ordinal);
        Assert.Contains(_played.Machine.Home, (await _played.CallAsync("remove")).Output, StringComparison.Ordinal);
        Assert.Equal(ExitCode.TimedOut, (await _played.CallAsync("status")).Code);
    }

    [Fact]
    public async Task A_service_that_does_not_start_leaves_the_machine_as_it_was()
    {
        _played.FailsOnce = true;
        (await _played.CallAsync([.. Install, "--port", "0"])).IsRefusal(ExitCode.BadState, "the disk is full");
        AssertUntouched();

        await _played.CallAsync([.. Install, "--port", "0", "a/#"]);
        var before = _played.Options;
        _played.FailsOnce = true;
        (await _played.CallAsync([.. Install, "b/#"])).IsRefusal(ExitCode.BadState, "nothing was changed");

        Assert.Equal((before, "active enabled user"), (_played.Options, string.Join(' ', _played.Facts)));
        Assert.True(Directory.Exists(_played.Machine.Folder.Root));
    }

    [Theory]
    [InlineData("--port TAKEN", ExitCode.PortInUse, "Choose another --port")]
    [InlineData("--port 80", ExitCode.BadJob, "below 1024")]
    [InlineData("--address page", ExitCode.BadJob, "must be an IP address")]
    [InlineData("--notify plant", ExitCode.BadJob, "--notify needs")]
    [InlineData("--notify-repeat 1h", ExitCode.BadJob, "no webhook")]
    [InlineData("--take-over", ExitCode.BadJob, "change to the folder")]
    [InlineData("a/#/b", ExitCode.BadJob, "not a topic filter")]
    public async Task A_wrong_option_is_refused_before_anything_changes(string options, int code, string why)
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        var words = options.Replace("TAKEN", $"{((IPEndPoint)other.LocalEndpoint).Port}", StringComparison.Ordinal).Split(' ');

        (await _played.CallAsync([.. Install, .. words])).IsRefusal(code, why);

        AssertUntouched();
    }

    [Fact]
    public async Task It_needs_root_and_systemd()
    {
        _played.Machine = _played.Machine with { IsRoot = false };
        (await _played.CallAsync(Install)).IsRefusal(ExitCode.BadJob, "sudo");
        Directory.Delete(_played.Files["run"], recursive: true);
        (await _played.CallAsync("status")).IsRefusal(ExitCode.BadJob, "watch --wait");
    }

    [Fact]
    public async Task A_folder_is_taken_over_with_its_state_and_its_webhook_once_its_watch_has_stopped()
    {
        var file = new GatewayFile(_played.Machine.Current, new(), new());
        file.Create("cellar");
        file.Add([("notify", new() { ["urlFile"] = _played.Files["hook"] })]);
        await File.WriteAllTextAsync(_played.Files["hook"], "http://127.0.0.1:1/a");
        await using (var state = LiteDbStateStore.Open($"{_played.Machine.Current.State}/agent", NullLogger.Instance))
        {
            await state.CommitAsync([new("labels", "a", new byte[] { 7 })], CancellationToken.None);
            (await _played.CallAsync(Install)).IsRefusal(ExitCode.BadJob, "add --take-over");
            (await _played.CallAsync([.. Install, "--take-over"])).IsRefusal(ExitCode.BadJob, "stop it first");
        }

        Assert.Equal(ExitCode.Ok, (await _played.CallAsync([.. Install, "--port", "0", "--take-over"])).Code);

        var settings = new GatewayFile(_played.Machine.Folder, new(), new()).Read().Settings;
        await using var copy = LiteDbStateStore.Open($"{settings.State}/agent", NullLogger.Instance);
        Assert.Equal(("cellar", _played.Machine.Folder.State), (settings.Name, settings.State));
        Assert.Equal([7], await copy.ReadAsync("labels", "a", CancellationToken.None));
        Assert.StartsWith(_played.Machine.Home, settings.Notify[0].UrlFile, StringComparison.Ordinal);
        (await _played.CallAsync([.. Install, "--take-over"])).IsRefusal(ExitCode.BadJob, "has a state already");
    }

    private void AssertUntouched() =>
        Assert.Empty(
            _played
                .Facts.Concat(Directory.GetFileSystemEntries(_played.Files["etc"]))
                .Concat(Directory.GetFileSystemEntries(_played.Files["var/lib"]))
        );
}
