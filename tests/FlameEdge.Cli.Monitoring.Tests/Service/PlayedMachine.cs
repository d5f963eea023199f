using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Cli.Service;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Service;

/// <summary>A machine in a temporary folder. Its files are real, and its systemd and its users are played.</summary>
internal sealed class PlayedMachine : IDisposable
{
    public const string Page = "http://127.0.0.1:8080/?key=1";

    public PlayedMachine()
    {
        Array.ForEach(["etc", "var/lib", "run/systemd/system"], name => Directory.CreateDirectory(Files[name]));
        Machine = new(Files.Path, IsRoot: true, RunAsync) { Current = new(Files["home/flame-edge"]) };
    }

    public TemporaryFolder Files { get; } = new();

    public ServiceMachine Machine { get; set; }

    /// <summary>Which of <c>active</c>, <c>enabled</c> and <c>user</c> hold.</summary>
    public SortedSet<string> Facts { get; } = new(StringComparer.Ordinal);

    public bool FailsOnce { get; set; }

    public string Options => File.ReadAllText(Path.Combine(Machine.Settings, "options"));

    public async Task<Outcome> CallAsync(params string[] arguments)
    {
        var parts = FlameEdgeHost.PartsOf(null, null);
        await using var output = new StringWriter();
        await using var error = new StringWriter();
        var line = new CommandLine(new RootCommand { ServiceVerbs.Create(parts, Machine) }, parts.Engines);
        var code = await line.RunAsync(["service", .. arguments], output, error, TestContext.Current.CancellationToken);
        return new(code, output.ToString(), error.ToString());
    }

    public void Dispose() => Files.Dispose();

    private async Task<(int, string)> RunAsync(string[] command)
    {
        _ = command switch
        {
            ["systemd-sysusers", ..] => Facts.Add("user"),
            ["userdel", ..] => Facts.Remove("user"),
            ["systemctl", "enable", ..] => Facts.Add("enabled"),
            ["systemctl", "disable", ..] => Facts.RemoveWhere(static fact => fact != "user") > 0,
            ["systemctl", "stop", ..] => Facts.Remove("active"),
            ["systemctl", "start", ..] => Start() && Facts.Add("active"),
            _ => false,
        };
        return command switch
        {
            ["rm" or "mv" or "cp" or "mkdir" or "chmod", ..] => await SystemCommand.RunAsync(command),
            ["getent", ..] => (Facts.Contains("user") ? 0 : 2, string.Empty),
            ["journalctl", ..] => (0, "the disk is full"),
            [.., "LoadState", _] => (0, "loaded"),
            [.., "ActiveState", _] => (0, Facts.Contains("active") ? "active" : "inactive"),
            _ => (0, string.Empty),
        };
    }

    private bool Start()
    {
        var works = !FailsOnce;
        FailsOnce = false;
        Directory.CreateDirectory(Machine.Folder.Root);
        File.WriteAllText(Machine.Folder.StatusFile, $"ready\n{Page}");
        return works;
    }
}
