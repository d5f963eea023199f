using System.Text.Json.Nodes;
using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Serving;
using FlameEdge.Cli.Watching;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Service;

/// <summary>Finds the agent that the service goes on with, and copies a folder of <c>watch</c> for it.</summary>
internal sealed class ServiceFolder(ServiceMachine machine, WatchRequest request, KindCatalog kinds)
{
    private readonly GatewayFile _own = new(machine.Folder, request.Mqtt, kinds);
    private readonly GatewayFile _other = new(request.Folder, request.Mqtt, kinds);

    /// <summary>The settings of that agent; null for a new one.</summary>
    /// <exception cref="TopologyException">The folder cannot be taken over, or would be passed over.</exception>
    public AgentSettings? Agent(bool takesOver) =>
        (takesOver, _own.Exists, _other.Exists) switch
        {
            (false, true, _) => _own.Read().Settings,
            (false, _, false) => null,
            (false, _, _) => throw new TopologyException(
                "watch has run in this folder; add --take-over to go on with it, or change to another folder"
            ),
            (_, _, false) => throw new TopologyException(
                $"--take-over: there is no {_other.Path}; change to the folder in which watch has run"
            ),
            (_, true, _) => throw new TopologyException(
                $"--take-over: the service has a state already; remove the service and delete {machine.Home} first"
            ),
            _ => Stopped(_other.Read().Settings),
        };

    /// <summary>Copies the folder, with a state and files of webhooks that lie elsewhere. The original is not changed.</summary>
    public async Task TakeOverAsync()
    {
        var copy = machine.Folder;
        var state = StateOf(_other.Read().Settings);
        await machine.DoAsync("rm", "-rf", copy.Root);
        await machine.DoAsync("mkdir", "-p", "-m", "700", machine.Home, copy.Root);
        var entries = Directory.GetFileSystemEntries(request.Folder.Root).Where(entry => entry != request.Folder.State);
        await machine.DoAsync(["cp", "-aH", .. entries, copy.Root]);
        await machine.DoAsync("cp", "-aHT", state, copy.State);
        _own.SetState(copy.State);
        _own.Change(CopyAddresses);
        await machine.DoAsync("chown", "-Rh", $"{ServiceMachine.User}:", machine.Home);
        await machine.DoAsync("sync", "-f", machine.Home);
    }

    private string StateOf(AgentSettings settings) => Path.GetFullPath(_other.HasMoved ? request.Folder.State : settings.State);

    private AgentSettings Stopped(AgentSettings settings) =>
        FolderLock.IsHeld(AgentFolder.OwnIn(StateOf(settings)))
            ? throw new TopologyException("--take-over: watch still runs in this folder; stop it first")
            : settings;

    // The service cannot read home folders.
    private void CopyAddresses(JsonObject settings)
    {
        JsonNode?[] entries = [.. settings[NotifyKey.Name] as JsonArray ?? [], settings[HeartbeatKey.Name]];
        foreach (var (number, entry) in entries.OfType<JsonObject>().Index())
        {
            if ($"{entry[NotifyKey.UrlFile]}" is var path && path.Contains('/', StringComparison.Ordinal))
            {
                entry[NotifyKey.UrlFile] = $"address-{number}";
                File.Copy(
                    Path.Combine(request.Folder.Root, HomeFolder.Resolve(path)),
                    Path.Combine(machine.Folder.Root, $"address-{number}")
                );
            }
        }
    }
}
