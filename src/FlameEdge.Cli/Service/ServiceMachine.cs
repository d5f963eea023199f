using FlameEdge.Cli.Watching;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Service;

/// <summary>The machine of the service: its folders, and the programs that change it.</summary>
/// <param name="Root">The root of its file system.</param>
/// <param name="RunAsync">See <see cref="SystemCommand.RunAsync"/>.</param>
internal sealed record ServiceMachine(string Root, bool IsRoot, Func<string[], Task<(int Code, string Text)>> RunAsync)
{
    public const string User = "flame-edge-watch";
    public const string Unit = $"{User}.service";

    /// <summary>The folder that <c>--take-over</c> copies.</summary>
    public WatchFolder Current { get; init; } = WatchFolder.Here;

    public string Settings => Path.Combine(Root, "etc", User);

    /// <summary>The folder in which the service runs.</summary>
    public string Home => Path.Combine(Root, "var/lib", User);

    public WatchFolder Folder => new(Path.Combine(Home, "flame-edge"));

    /// <exception cref="TopologyException">The machine has no systemd, or the user is not root.</exception>
    public void Require(string verb)
    {
        RequireSystemd();
        if (!IsRoot)
        {
            throw new TopologyException($"only root can {verb} the service; write sudo before this command");
        }
    }

    public void RequireSystemd()
    {
        if (!Directory.Exists(Path.Combine(Root, "run/systemd/system")))
        {
            throw new TopologyException(
                "systemd does not run here; let your service manager start 'flame-edge watch --wait', or use the image"
            );
        }
    }

    /// <summary>Runs a program, and returns its output.</summary>
    /// <exception cref="StateException">It has failed.</exception>
    public async Task<string> DoAsync(params string[] command)
    {
        var (code, text) = await RunAsync(command);
        return code == 0 ? text : throw new StateException($"'{string.Join(' ', command)}' has failed: {text}");
    }

    /// <summary>A property of the unit, such as <c>ActiveState</c>.</summary>
    public Task<string> ShowAsync(string property) => DoAsync("systemctl", "show", "--value", "--property", property, Unit);

    public async Task<bool> IsActiveAsync() => await ShowAsync("ActiveState") == "active";

    /// <summary>The last line that the service has logged.</summary>
    public async Task<string> LastLineAsync() =>
        (await RunAsync(["journalctl", "--lines=1", "--output=cat", $"_SYSTEMD_UNIT={Unit}"])).Text;
}
