using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using FlameEdge.Agent.Systemd;
using FlameEdge.Cli.Service;
using FlameEdge.Cli.Watching;
using FlameEdge.Testing;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Cli.Tests.Service;

/// <summary>What lets <c>watch</c> and the agent run unattended.</summary>
public sealed class LastingWatchTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Trait("group", "all")]
    public async Task With_wait_the_page_runs_without_a_broker_and_returns_after_a_kill()
    {
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var tool = Path.Combine(AppContext.BaseDirectory, "flame-edge.dll");
        var command =
            $"cd '{_folder.Path}' && echo $$ >pid && exec dotnet '{tool}' watch --wait --port 0 --broker mqtt://{closed.LocalEndPoint}";
        await using var watch = RunningProgram.Start("/bin/sh", ["-c", command], RunningProgram.CompileQuickly);
        var address = (await watch.SaidAsync("Page: "))["Page: ".Length..];
        var first = string.Empty;
        await Eventually.HoldsAsync(() => (first = string.Concat(Children())).Length > 0);
        using var page = Process.GetProcessById(int.Parse(first, CultureInfo.InvariantCulture));

        page.Kill();

        await Eventually.HoldsAsync(() => Children().Except([first]).Any() && Status() is (['w', ..], var again) && again == address);
        watch.Signal("TERM");
        var ended = await Outcome.OfAsync(watch);
        Assert.Equal(ExitCode.Ok, ended.Code);
        Assert.Equal(1, ended.Error.AsSpan().Count("warning: waiting for the broker"));
        Assert.Null(Status());

        (string, string?)? Status() => WatchStatus.Read(new(_folder["flame-edge"]), TimeProvider.System);
    }

    [Fact]
    [Trait("group", "broker")]
    public async Task The_list_of_processes_does_not_show_the_address_of_the_webhook()
    {
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var tool = Path.Combine(AppContext.BaseDirectory, "flame-edge.dll");
        var options =
            $"--notify http://{closed.LocalEndPoint}/{WebhookServer.Secret} --wait --port 0 --broker mqtt://{closed.LocalEndPoint}";
        var command = $"cd '{_folder.Path}' && echo $$ >pid && exec dotnet '{tool}' watch {options}";
        await using var watch = RunningProgram.Start("/bin/sh", ["-c", command], RunningProgram.CompileQuickly);
        await watch.SaidAsync("Page: ");

        var id = await File.ReadAllTextAsync(_folder["pid"], TestContext.Current.CancellationToken);
        string[] lines =
        [
            .. Children().Prepend(id.Trim()).Select(static one => File.ReadAllText($"/proc/{one}/cmdline").Replace('\0', ' ')),
        ];
        Assert.Matches(@" --notify \*+ --wait ", lines[0]);
        Assert.DoesNotContain(WebhookServer.Secret, string.Concat(lines), StringComparison.Ordinal);
    }

    [Fact]
    public void The_status_ends_a_minute_after_the_last_heartbeat()
    {
        var time = new FakeTimeProvider();
        var folder = new WatchFolder(_folder.Path);
        var systemd = new SystemdReporter(new Microsoft.Extensions.Hosting.Systemd.SystemdNotifier(), null);
        var status = new WatchStatus(folder, systemd, time);
        status.Ready();
        status.ShowPage("page");

        time.Advance(TimeSpan.FromMinutes(1));
        Assert.Null(WatchStatus.Read(folder, time));
        status.Alive();
        Assert.Equal(("starting", "page"), WatchStatus.Read(folder, time));
    }

    [Theory]
    [InlineData("a/state", "b/state")]
    [InlineData("disk/state", "disk/state")]
    public void A_moved_folder_uses_its_own_state_unless_a_person_has_named_another(string before, string after)
    {
        var file = new GatewayFile(new(Path.GetRelativePath(".", _folder["a"])), new(), new());
        file.Create("cellar");
        Assert.Equal(_folder["a/state"], file.Read().Settings.State);
        file.Change(settings => settings["state"] = _folder[before]);
        Directory.Move(_folder["a"], _folder["b"]);
        var moved = new GatewayFile(new(_folder["b"]), new(), new());

        moved.FollowMove();

        Assert.Equal(_folder[after], moved.Read().Settings.State);
    }

    [Theory]
    [InlineData("")]
    [InlineData("etc/flameedge/controller.env etc/flameedge/credentials/key var/lib/flameedge/controller/jobs")]
    [InlineData("etc/flameedge/notes var/lib/flameedge/data/press.csv")]
    public async Task The_purge_of_the_agent_leaves_the_files_of_others(string others)
    {
        string[] own = ["etc/flameedge/agent.json", "etc/flameedge/credentials/key", "var/lib/flameedge/agent/state.db"];
        var kept = others.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        foreach (var file in own.Concat(kept).Select(name => new FileInfo(_folder[name])))
        {
            file.Directory?.Create();
            await File.WriteAllTextAsync(file.FullName, "x");
        }

        await SystemCommand.RunAsync([
            "sh",
            $"{SharedData.RepositoryRoot}/src/FlameEdge.Agent/Package/install.sh",
            "--root",
            _folder.Path,
            "--purge",
        ]);

        Assert.Equal(
            kept.Select(name => _folder[name]),
            Directory.GetFiles(_folder.Path, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal)
        );
    }

    // The ids of the processes that watch has started. A thread can end while its list is read.
    private string[] Children()
    {
        try
        {
            var threads = Directory.GetDirectories($"/proc/{File.ReadAllText(_folder["pid"]).Trim()}/task");
            return string.Concat(threads.Select(static thread => File.ReadAllText($"{thread}/children"))).Split(' ')[..^1];
        }
        catch (IOException)
        {
            return [];
        }
    }
}
