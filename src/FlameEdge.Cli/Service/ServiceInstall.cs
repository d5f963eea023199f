using FlameEdge.Cli.Watching;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Running;

namespace FlameEdge.Cli.Service;

/// <summary><c>service install</c>. If a step fails, the earlier ones are taken back.</summary>
internal sealed class ServiceInstall(ServiceMachine machine, HostParts parts, WatchScreen screen)
{
    private const string User = ServiceMachine.User;
    private const string Unit = ServiceMachine.Unit;
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan s_startTimeout = TimeSpan.FromMinutes(5);
    private readonly Stack<string[]> _undo = new();

    /// <summary>The value of <c>--rebirth</c>; null without it.</summary>
    public bool? Rebirth { get; init; }

    private string Former => $"{machine.Settings}.old";

    /// <param name="takesOver">True to copy the request's folder.</param>
    /// <exception cref="FlameEdgeException">An option cannot work, or the service does not start.</exception>
    public async Task RunAsync(WatchRequest request, bool takesOver, CancellationToken cancellationToken)
    {
        await machine.DoAsync("systemctl", "daemon-reload");
        if (await machine.ShowAsync("LoadState") is not "loaded" and var state)
        {
            throw new TopologyException($"{Unit} is {state}; install the package flame-edge, or unpack its archive in /usr/local");
        }

        var stored = new ServiceSettings(machine.Settings);
        var folder = new ServiceFolder(machine, request, parts.Roles.Kinds);
        var isRunning = await machine.IsActiveAsync();
        request = await new ServiceChecks(stored, screen, parts.Time).CompleteAsync(
            request with
            {
                Page = request.Page with { PeopleFile = (takesOver ? request.Folder : machine.Folder).People },
            },
            folder.Agent(takesOver),
            isRunning,
            cancellationToken
        );
        try
        {
            _undo.Push(["systemctl", isRunning ? "start" : "reset-failed", Unit]);
            await AddUserAsync();
            await AddStateAsync(takesOver ? folder : null);
            await ReplaceSettingsAsync(stored, request);
            screen.Line($"The service runs, and starts with this machine.\nPage: {await StartAsync(request, cancellationToken)}");
            _undo.Clear();
        }
        finally
        {
            foreach (var step in _undo)
            {
                await machine.RunAsync(step);
            }
        }

        await machine.DoAsync("rm", "-rf", Former);
        if (takesOver)
        {
            screen.Line($"The service has a copy of {Path.GetFullPath(request.Folder.Root)}. Do not start watch there again.");
        }
    }

    private async Task AddUserAsync()
    {
        if (await machine.RunAsync(["getent", "passwd", User]) is not (0, _))
        {
            await machine.DoAsync("systemd-sysusers", "--inline", $"u {User} - FlameEdge {machine.Home}");
            _undo.Push(["userdel", User]);
        }
    }

    private async Task AddStateAsync(ServiceFolder? copied)
    {
        if (!Directory.Exists(machine.Home) || copied is not null)
        {
            _undo.Push(["rm", "-rf", Directory.Exists(machine.Home) ? machine.Folder.Root : machine.Home]);
        }

        await machine.DoAsync("systemctl", "stop", Unit);
        await (copied?.TakeOverAsync() ?? Task.CompletedTask);
    }

    // All users may read the broker's address. Only root and the service's group may read the secrets.
    private async Task ReplaceSettingsAsync(ServiceSettings stored, WatchRequest request)
    {
        var next = $"{machine.Settings}.new";
        await machine.DoAsync("rm", "-rf", next, Former);
        await machine.DoAsync("mkdir", "-m", "700", next);
        _undo.Push(["rm", "-rf", next]);
        stored.SetRebirth(Rebirth);
        var open = stored.Write(request, next);
        await machine.DoAsync("chown", "-R", $"root:{User}", next);
        await machine.DoAsync(["chmod", "640", .. Directory.GetFiles(next)]);
        await machine.DoAsync(["chmod", "a+rX", next, .. open]);
        if (Directory.Exists(machine.Settings))
        {
            Rename.Folder(machine.Settings, Former);
            _undo.Push(["mv", "-T", Former, machine.Settings]);
        }

        Rename.Folder(next, machine.Settings);
        _undo.Push(["rm", "-rf", machine.Settings]);
    }

    // Returns the page's address.
    private async Task<string> StartAsync(WatchRequest request, CancellationToken cancellationToken)
    {
        string[] key = request.Page.HasNewKey ? [machine.Folder.PageSecret] : [];
        await machine.DoAsync(["rm", "-f", machine.Folder.StatusFile, machine.Folder.ClientFile, .. key]);
        _undo.Push(["systemctl", "stop", Unit]);
        await machine.RunAsync(["systemctl", "start", Unit]);
        var began = parts.Time.GetTimestamp();
        while (await machine.IsActiveAsync() && parts.Time.GetElapsedTime(began) < s_startTimeout)
        {
            if (WatchStatus.Read(machine.Folder, parts.Time) is (not WatchStatus.Starting, { } page))
            {
                await machine.DoAsync("systemctl", "enable", Unit);
                return page;
            }

            await Task.Delay(s_pollInterval, parts.Time, cancellationToken);
        }

        throw new StateException($"the service has not started, so nothing was changed: {await machine.LastLineAsync()}");
    }
}
