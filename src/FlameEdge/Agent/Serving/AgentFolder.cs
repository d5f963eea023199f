using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Files;
using FlameEdge.Channels.Transfer;
using FlameEdge.Diagnostics;
using FlameEdge.State;

namespace FlameEdge.Agent.Serving;

/// <summary>Prepares the state folder of an agent. The lock comes first, so that a refused start changes nothing.</summary>
internal static class AgentFolder
{
    /// <summary>The folder of the agent's own state, within its state folder.</summary>
    public static string OwnIn(string state) => Path.Combine(state, "agent");

    /// <summary>Locks a state folder, if its disk allows that.</summary>
    /// <exception cref="StateException">Another process holds it, or this user may not write it.</exception>
    public static FolderLock Lock(string state) => FolderLock.TakeOnAnyDisk(Path.GetFullPath(OwnIn(state)));

    /// <summary>Claims the locked folder for this machine, so that it stays the agent's own under a new name.</summary>
    /// <exception cref="StateException">This user may not write the folder.</exception>
    public static void Adopt(AgentSettings settings) => StateOwner.Claim(settings.State, settings.Name, StateOwner.Machine());

    /// <summary>Restricts the locked folder to its owner, claims it for this agent, and removes what a crash has left.</summary>
    /// <param name="warn">Receives a line if the folder was copied from another agent.</param>
    /// <exception cref="StateException">This user may not write the folder.</exception>
    public static void Prepare(FolderLock held, AgentSettings settings, Action<string> warn)
    {
        PrivateFiles.KeepFolder(settings.State, settings.DataFolder);
        if (StateOwner.Claim(settings.State, settings.Name, StateOwner.Machine()) is { } copied)
        {
            // The lock's file has moved with the other agent's state.
            held.Dispose();
            held.Require();
            warn(copied);
        }

        try
        {
            Directory.CreateDirectory(settings.DataFolder);
            FileAssembly.Sweep(Path.Combine(settings.State, "incoming"));
        }
        catch (IOException error) when (DiskState.FaultOf(error) is not null)
        {
            // The agent reports its disk.
        }
    }
}
