using System.Text;
using FlameEdge.Cli.Watching;
using FlameEdge.Client.Jobs;
using FlameEdge.Mqtt;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Watching;

/// <summary><c>watch</c> as a process, at a broker whose sensors it does not know.</summary>
[Trait("group", "all")]
public sealed class WatchCommandTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private volatile string[] _kinds = ["oven"];

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task It_adds_a_later_sender_without_a_restart_and_goes_on_at_the_next_start()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var session = await Gateway.VisitAsync(new() { Broker = broker.Uri }, TimeProvider.System, CancellationToken.None);
        await using var sensors = new BackgroundLoop(token => SendAsync(session, token));

        await using var first = Start("watch --name gw-1 --listen 2s --port 0 --broker " + broker.Uri.OriginalString);
        await first.SaidAsync("Page: http://127.0.0.1:");
        await first.SaidAsync("The controller runs here.");
        await UntilListedAsync("oven-1");
        _kinds = ["oven", "fan"];
        await session.Session.PublishAsync("loft/attic", """{"smoke":true}"""u8.ToArray(), retain: false, CancellationToken.None);
        await first.SaidAsync("ALARM  attic: smoke is true");
        await first.SaidAsync("Added fan: fan-");
        await UntilListedAsync("fan-2");
        var run = Assert.Single(await FleetReading.ReadAsync(session, CancellationToken.None)).Birth.Incarnation;
        var written = await File.ReadAllTextAsync(_folder["flame-edge/agent.json"]);
        first.Signal("TERM");
        var ended = await Outcome.OfAsync(first);

        await using var second = Start("watch --port 0 --listen 2s");
        await second.SaidAsync("gw-1 goes on with oven, ");
        await second.SaidAsync("The controller runs here.");
        await using var beside = Start("watch --port 0");
        var refused = await Outcome.OfAsync(beside);
        var kept = await File.ReadAllTextAsync(_folder["flame-edge/agent.json"]);
        await session.Session.PublishAsync("home/washer", """{"water_leak":true}"""u8.ToArray(), retain: true, CancellationToken.None);
        await second.SaidAsync("ALARM  washer: water_leak is true");

        Assert.Equal(1, run);
        Assert.Equal((ExitCode.Ok, string.Empty), (ended.Code, ended.Error));
        Assert.Equal(written, kept);
        Assert.Equal(ExitCode.BadState, refused.Code);
        Assert.False(second.HasEnded);
    }

    [Fact]
    public async Task After_a_power_cut_it_leaves_the_controller_to_the_gateway_that_has_its_job()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var session = await Gateway.VisitAsync(new() { Broker = broker.Uri }, TimeProvider.System, CancellationToken.None);
        await using var sensors = new BackgroundLoop(token => SendAsync(session, token));
        var job = Directory.CreateDirectory(_folder["flame-edge/state/jobs/cnc.0123456789ab"]).FullName;

        await using var watch = Start("watch --name gw-2 --listen 2s --port 0 --broker " + broker.Uri.OriginalString);
        await watch.SaidAsync("The controller that has the job 'cnc' does not run.");

        Assert.True(Directory.Exists(job));
    }

    [Fact]
    public async Task It_takes_neither_the_name_nor_the_devices_of_a_gateway_with_the_same_host_name()
    {
        using var beside = new TemporaryFolder();
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var session = await Gateway.VisitAsync(new() { Broker = broker.Uri }, TimeProvider.System, CancellationToken.None);
        await using var sensors = new BackgroundLoop(token => SendAsync(session, token));

        await using var early = Start($"watch 'hall/oven-1/#' --listen 2s --port 0 --broker {broker.Uri.OriginalString}", beside.Path);
        await UntilListedAsync("oven-1", beside.Path);
        await using var late = Start($"watch --listen 5s --port 0 --broker {broker.Uri.OriginalString}");

        Assert.NotEqual(await NameOfAsync(early), await NameOfAsync(late));
        Assert.Contains("oven-1 (watched by", await late.SaidAsync("Left out"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_copy_of_a_folder_gets_its_own_name_and_key_only_while_the_original_runs()
    {
        using var copy = new TemporaryFolder();
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var session = await Gateway.VisitAsync(new() { Broker = broker.Uri }, TimeProvider.System, CancellationToken.None);
        await using var sensors = new BackgroundLoop(token => SendAsync(session, token));
        await using var first = Start($"watch --listen 2s --port 0 --broker {broker.Uri.OriginalString}");
        var name = await NameOfAsync(first);
        await first.SaidAsync("Page: ");
        await UntilListedAsync("oven-1");
        first.Signal("KILL");
        await Outcome.OfAsync(first);
        await using var copying = RunningProgram.Start("/bin/cp", ["-aT", _folder.Path, copy.Path]);
        await Outcome.OfAsync(copying);
        await File.WriteAllTextAsync(copy["flame-edge/state/agent.owner"], $"{name}\nanother machine");

        await using var original = Start("watch --port 0");
        await original.SaidAsync($"{name} goes on with oven");
        await original.SaidAsync("The controller runs here.");
        await using var second = Start("watch --port 0", copy.Path);
        var renamed = (await second.SaidAsync(" goes on with oven")).Split(' ')[0];
        await second.SaidAsync("Page: ");
        await Eventually.HoldsAsync(async () =>
            (await FleetReading.ReadAsync(session, CancellationToken.None)).Count(static one => one.IsUp) == 2
        );
        var agents = await FleetReading.ReadAsync(session, CancellationToken.None);

        Assert.Equal(new[] { name, renamed }.Order(), agents.Select(static one => one.Birth.Agent).Order());
        Assert.All(agents, static one => Assert.Null(one.State?.Reason));
        Assert.Equal(renamed, await File.ReadAllTextAsync(copy["flame-edge/chosen-name"]));
        Assert.False(Directory.Exists(copy["flame-edge/state/former"]));
        Assert.NotEqual(
            await File.ReadAllBytesAsync(_folder["flame-edge/page-secret"]),
            await File.ReadAllBytesAsync(copy["flame-edge/page-secret"])
        );

        // A gateway with a given name comes later still, and the running one makes room for it.
        original.Signal("TERM");
        await Outcome.OfAsync(original);
        await File.WriteAllTextAsync(
            _folder["flame-edge/agent.json"],
            (await File.ReadAllTextAsync(_folder["flame-edge/agent.json"])).Replace(name, renamed, StringComparison.Ordinal)
        );
        await using var named = Start("watch --port 0");
        await named.SaidAsync($"{renamed} goes on with oven");
        await Eventually.HoldsAsync(async () =>
            await File.ReadAllTextAsync(copy["flame-edge/chosen-name"]) is var last
            && last != renamed
            && (await FleetReading.ReadAsync(session, CancellationToken.None)).Any(one => one.IsUp && one.Birth.Agent == last)
        );
    }

    [Fact]
    public async Task The_name_of_a_running_agent_is_refused()
    {
        using var beside = new TemporaryFolder();
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var first = Start($"watch --name gw-1 --listen 1s --port 0 --broker {broker.Uri.OriginalString}");
        await first.SaidAsync("The controller runs here.");

        await using var second = Start($"watch --name gw-1 --port 0 --broker {broker.Uri.OriginalString}", beside.Path);

        (await Outcome.OfAsync(second)).IsRefusal(ExitCode.BadJob, "runs already");
    }

    [Theory]
    [InlineData("--stay", "--stay needs --demo")]
    [InlineData("--demo --file a.csv", "--demo")]
    [InlineData("--list --notify http://127.0.0.1:1/a", "--notify")]
    [InlineData("--notify ntfy.example/secret", "--notify")]
    [InlineData("--notify-file http://127.0.0.1:1/secret", "--notify-file")]
    [InlineData("--heartbeat-file missing", "--heartbeat-file")]
    [InlineData("--notify-format mail", "--notify-format")]
    [InlineData("--notify-repeat 30", "--notify-repeat")]
    [InlineData("--label state", "--label needs --file")]
    [InlineData("--sensor-user a", "--sensor-user needs --sensor-broker")]
    [InlineData("--sensor-broker mqtt://a:secret@127.0.0.1:1", "--sensor-broker")]
    [InlineData("--sensor-broker mqtt://127.0.0.1:1", "add --broker")]
    [InlineData("--sensor-broker mqtt://127.0.0.1:1 --sensor-ca-file ca.pem", "without TLS")]
    [InlineData("--name Line_1", "--name")]
    public async Task Options_that_would_have_no_effect_are_refused(string options, string named)
    {
        var outcome = await Outcome.OfAsync(["watch", .. options.Split(' ')]);

        outcome.IsRefusal(ExitCode.BadJob, named);
        Assert.DoesNotContain("secret", outcome.Error, StringComparison.Ordinal);
    }

    private static async Task<string> NameOfAsync(RunningProgram watch) =>
        (await watch.SaidAsync("The agent's name is ")).Split(' ')[^1].TrimEnd('.');

    private RunningProgram Start(string arguments, string? folder = null) =>
        RunningProgram.Start(
            "/bin/sh",
            [
                "-c",
                $"cd \"$0\" && exec dotnet '{Path.Combine(AppContext.BaseDirectory, "flame-edge.dll")}' {arguments}",
                folder ?? _folder.Path,
            ],
            RunningProgram.CompileQuickly
        );

    // Through the settings that watch has written for later commands.
    private Task UntilListedAsync(string device, string? folder = null) =>
        Eventually.HoldsAsync(async () =>
        {
            var listed = await Outcome.OfAsync("live", "--list", "--config", Path.Combine(folder ?? _folder.Path, "flame-edge.json"));
            return listed.Output.Contains(device, StringComparison.Ordinal);
        });

    private async Task SendAsync(OperatorSession session, CancellationToken cancellationToken)
    {
        var random = new Random(1);

        // The tool measures the sensors' rate on the real clock.
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(200), TimeProvider.System);
        while (await timer.WaitForNextTickAsync(cancellationToken))
        {
            foreach (var (kind, number) in _kinds.SelectMany(static kind => new[] { (kind, 1), (kind, 2) }))
            {
                var message = Encoding.UTF8.GetBytes($$"""{"{{kind}}_amps":{{random.Next(20, 30)}}}""");
                await session.Session.PublishAsync($"hall/{kind}-{number}/{kind}", message, retain: false, cancellationToken);
            }
        }
    }
}
