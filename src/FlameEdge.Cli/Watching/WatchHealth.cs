using FlameEdge.Agent;
using FlameEdge.Agent.Serving;
using FlameEdge.Diagnostics;
using FlameEdge.State;

namespace FlameEdge.Cli.Watching;

/// <summary>The health of the <c>watch</c> in a folder, as another process can see it.</summary>
/// <param name="Line">The state in words.</param>
/// <param name="Code">The exit code of <c>watch --health</c>.</param>
/// <param name="Page">The page's address; null if it is not known.</param>
internal sealed record WatchHealth(string Line, int Code, string? Page)
{
    /// <summary>Reads the status file. On a failing disk <c>watch</c> cannot write it, so its lock shows whether it runs.</summary>
    public static WatchHealth Read(WatchFolder folder, TimeProvider time)
    {
        var status = WatchStatus.Read(folder, time);
        var state = StateOf(folder);
        var fault = DiskState.Of(state).Fault ?? DiskState.Of(folder.Root).Fault;
        if (fault is not null && FolderLock.IsHeld(AgentFolder.OwnIn(state)))
        {
            return new($"watch runs, but stores nothing, because {fault}. {DiskState.RemedyOf(fault)}", ExitCode.BadState, status?.Page);
        }

        return status switch
        {
            (var line, { } page) => new(line, ExitCode.Ok, page),
            not null => new("the dashboard does not run", ExitCode.TimedOut, null),
            _ => new($"watch does not run here, or hangs{(fault is null ? null : $"; {fault}")}", ExitCode.TimedOut, null),
        };
    }

    private static string StateOf(WatchFolder folder)
    {
        try
        {
            var file = new GatewayFile(folder, new(), new());
            return file is { Exists: true, HasMoved: false } && file.ReadJson()["state"] is { } state
                ? Path.Combine(folder.Root, $"{state}")
                : folder.State;
        }
        catch (Exception error) when (error is TopologyException or IOException or UnauthorizedAccessException)
        {
            return folder.State;
        }
    }
}
