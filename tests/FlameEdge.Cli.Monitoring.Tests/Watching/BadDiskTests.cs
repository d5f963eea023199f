using System.Text;
using FlameEdge.Cli.Watching;
using FlameEdge.Client.Jobs;
using FlameEdge.Mqtt;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Watching;

/// <summary><c>watch</c> as a process, started again and again with the same command, as a service is.</summary>
[Trait("group", "all")]
public sealed class BadDiskTests : IAsyncDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly WebhookServer _phone = new();
    private volatile int _leaking;

    public async ValueTask DisposeAsync()
    {
        await _phone.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task It_raises_alarms_after_a_refused_start_on_a_full_disk_and_on_a_read_only_one_with_damaged_files()
    {
        using var disk = SmallDisk.Mount(kilobytes: 4096);
        Directory.CreateSymbolicLink(_folder["flame-edge"], Directory.CreateDirectory(disk["gateway"]).FullName);
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var session = await Gateway.VisitAsync(new() { Broker = broker.Uri }, TimeProvider.System, CancellationToken.None);
        await using var sensors = new BackgroundLoop(token => SendAsync(session, token));
        var command = $"watch --wait --name gw-1 --listen 2s --port 0 --broker {broker.Uri.OriginalString} --notify {_phone.Url} 'plant/#'";

        await using (var first = Start(command))
        {
            await first.SaidAsync("The controller runs here.");
            await first.SaidAsync("raises an alarm when leak");
            var settings = SettingsIn(disk);
            await using var second = Start($"watch 'plant/pump-1/#' --notify {_phone.Url}/other");
            (await Outcome.OfAsync(second)).IsRefusal(ExitCode.BadState, "Stop the other process");
            Assert.Equal(settings, SettingsIn(disk));
            Assert.DoesNotContain(_phone.Requests, static request => request.Path.EndsWith("/other", StringComparison.Ordinal));
            first.Signal("TERM");
            await first.Ended;
        }

        Directory.Delete(disk["gateway/controller"], recursive: true);
        disk.Fill();
        await using (var full = Start(command))
        {
            await RequireAlarmAsync(full, pump: 1, "the disk is full");
            await using var health = Start("watch --health");
            var alarms = await Outcome.OfAsync("alarms", "--config", _folder["flame-edge.json"], "--timeout", "100");
            var (code, line, _) = await health.EndAsync();
            Assert.Equal((ExitCode.Ok, ExitCode.BadState), (alarms.Code, code));
            Assert.Contains("leak is true", alarms.Output, StringComparison.Ordinal);
            Assert.StartsWith("watch runs, but stores nothing, because the disk is full", line, StringComparison.Ordinal);
        }

        disk.Grow(kilobytes: 8192);
        await File.WriteAllBytesAsync(disk["gateway/search.json"], [], TestContext.Current.CancellationToken);
        await File.WriteAllBytesAsync(disk["gateway/agent.json"], new byte[512], TestContext.Current.CancellationToken);
        await File.WriteAllBytesAsync(disk["gateway/state/agent/state.db"], new byte[65536], TestContext.Current.CancellationToken);
        disk.MakeReadOnly();
        await using var worn = Start(command);
        await RequireAlarmAsync(worn, pump: 2, "the disk is read-only");
        await worn.SaidAsync("new devices are not added");
        await HeardAsync("its database is damaged. Lost: ");
    }

    private static string SettingsIn(SmallDisk disk) =>
        string.Concat(((string[])["agent.json", "search.json", "notify-url"]).Select(name => File.ReadAllText(disk[$"gateway/{name}"])));

    private async Task RequireAlarmAsync(RunningProgram watch, int pump, string fault)
    {
        _leaking = pump;
        await watch.SaidAsync($"no controller runs here: {fault}");
        await watch.SaidAsync($"ALARM  pump-{pump}: leak is true");
        await HeardAsync($"pump-{pump}: leak is true");
        await HeardAsync($"nothing is stored, because {fault}");
    }

    private Task HeardAsync(string text) =>
        Eventually.HoldsAsync(
            () => _phone.Requests.Any(request => request.Body.Contains(text, StringComparison.Ordinal)),
            () => string.Join('\n', _phone.Requests.Select(static request => request.Body)),
            text
        );

    private RunningProgram Start(string arguments) =>
        RunningProgram.Start(
            "/bin/sh",
            ["-c", $"cd '{_folder.Path}' && exec dotnet '{Path.Combine(AppContext.BaseDirectory, "flame-edge.dll")}' {arguments}"],
            RunningProgram.CompileQuickly
        );

    private async Task SendAsync(OperatorSession session, CancellationToken cancellationToken)
    {
        var random = new Random(1);

        // The tool measures the sensors' rate on the real clock.
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(200), TimeProvider.System);
        while (await timer.WaitForNextTickAsync(cancellationToken))
        {
            foreach (var pump in (int[])[1, 2])
            {
                var message = $$"""{"amps":{{random.Next(20, 30)}},"leak":{{(pump == _leaking ? "true" : "false")}}}""";
                await session.Session.PublishAsync(
                    $"plant/pump-{pump}/data",
                    Encoding.UTF8.GetBytes(message),
                    retain: false,
                    cancellationToken
                );
            }
        }
    }
}
