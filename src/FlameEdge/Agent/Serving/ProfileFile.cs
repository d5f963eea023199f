using FlameEdge.Control.Profiles;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Serving;

/// <summary>Finds and reads an agent's firmware profile.</summary>
internal static class ProfileFile
{
    // On Windows, any user can make the folders of Linux.
    private static readonly string[] s_folders =
    [
        Path.Combine(AppContext.BaseDirectory, "firmware-profiles"),
        .. OperatingSystem.IsWindows() ? [] : (string[])["/usr/share/flameedge/firmware-profiles", "/etc/flameedge/firmware-profiles"],
    ];

    /// <summary>Reads the profile. Returns null if no profile is named.</summary>
    /// <param name="name">A file, or the name of a class of gateways.</param>
    /// <exception cref="TopologyException">No profile has that name, or the profile is invalid.</exception>
    public static FirmwareProfile? Read(string? name)
    {
        if (name is null)
        {
            return null;
        }

        if (!SafeName.IsSafe(name))
        {
            return FirmwareProfile.Read(name);
        }

        // Each class has its own folder. A build that is published for one class has its profile beside the program.
        var places = s_folders
            .Select(folder => Path.Combine(folder, name, "profile.json"))
            .Prepend(Path.Combine(AppContext.BaseDirectory, "profile.json"))
            .Where(File.Exists);
        return places.Select(FirmwareProfile.Read).FirstOrDefault(profile => profile.Name == name)
            ?? throw new TopologyException(
                $"there is no firmware profile '{name}' in {string.Join(", ", s_folders)}; give the path of its profile.json"
            );
    }
}
