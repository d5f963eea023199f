using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.State;

namespace FlameEdge.Agent.Serving;

/// <summary>Detects a state folder that came from a copied disk. An agent must not use another agent's models and commitments.</summary>
internal static class StateOwner
{
    private const string OwnerFile = "agent.owner";
    private const string FormerFolder = "former";

    // On Windows, any user can make these files.
    private static readonly string[] s_identities = OperatingSystem.IsWindows()
        ? []
        : ["/etc/machine-id", "/proc/device-tree/serial-number", "/sys/class/dmi/id/product_uuid"];

    // Everything that an agent stores. The data folder is not moved, because it is empty or was copied on purpose.
    private static readonly string[] s_stored =
    [
        "agent",
        "jobs",
        "results",
        "incoming",
        "config.json",
        "config.previous.json",
        "config.posted",
        "config.number",
        "config.signed",
    ];

    /// <summary>Identifies this computer by its machine ID and the board's serial number. Empty if it has neither.</summary>
    public static string Machine() => string.Join('/', s_identities.Select(Read).Where(text => text.Length > 0));

    /// <summary>
    /// Claims the folder for this agent. If both the agent's name and the computer have changed, moves the stored state aside.
    /// </summary>
    /// <param name="state">The state folder.</param>
    /// <param name="name">The name of this agent.</param>
    /// <param name="machine">The identity of this computer.</param>
    /// <returns>A log line if the state was moved, otherwise null.</returns>
    /// <exception cref="StateException">The folder cannot be changed.</exception>
    public static string? Claim(string state, string name, string machine)
    {
        var file = Path.Combine(state, OwnerFile);
        var owner = Read(file).Split('\n');
        var isCopy = owner is [var former, var other] && former != name && other != machine && other.Length > 0 && machine.Length > 0;
        try
        {
            Directory.CreateDirectory(state);
            var aside = isCopy ? SetAside(state, owner[0]) : null;
            if (owner is not [var known, var place] || known != name || place != machine)
            {
                TryWrite(file, $"{name}\n{machine}");
            }

            return aside is null
                ? null
                : $"the state folder was copied from the agent '{owner[0]}' on another machine, so its content was moved to {aside}";
        }
        catch (IOException exception) when (!isCopy && DiskState.FaultOf(exception) is not null)
        {
            return null;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new StateException($"the state folder {state} cannot be written: {exception.Message}", exception);
        }
    }

    private static void TryWrite(string file, string text)
    {
        try
        {
            DurableFile.Write(file, new(Encoding.UTF8.GetBytes(text)));
        }
        catch (StateException exception) when (DiskState.FaultOf(exception) is not null)
        {
            // The agent reports its disk, and the next start writes the file.
        }
    }

    private static string SetAside(string state, string former)
    {
        var folder = Path.Combine(state, FormerFolder, former);
        for (var number = 2; Directory.Exists(folder); number++)
        {
            folder = Path.Combine(state, FormerFolder, $"{former}-{number}");
        }

        Directory.CreateDirectory(folder);
        foreach (var stored in s_stored.Where(stored => Path.Exists(Path.Combine(state, stored))))
        {
            Rename.Folder(Path.Combine(state, stored), Path.Combine(folder, stored));
        }

        return folder;
    }

    private static string Read(string file) => Hardware.ReadFile(file)?.Trim('\0', '\n', ' ') ?? string.Empty;
}
