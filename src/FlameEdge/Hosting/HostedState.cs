namespace FlameEdge.Hosting;

/// <summary>The default state folders of a host's services.</summary>
internal static class HostedState
{
    /// <summary>
    /// The state folder of a service. It is below systemd's state directory if that is set, otherwise in the user's application data.
    /// </summary>
    public static string FolderOf(string name)
    {
        var service = name.Length > 0 ? name : "agent";
        var given = Environment.GetEnvironmentVariable("STATE_DIRECTORY")?.Split(':')[0];
        return string.IsNullOrEmpty(given)
            ? FolderOf(service, Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData), AppContext.BaseDirectory)
            : Path.Combine(given, service);
    }

    /// <summary>Chooses between the user's application data and a folder beside the program.</summary>
    /// <param name="service">The name of the agent or controller.</param>
    /// <param name="applicationData">The user's folder for application data; empty if it does not exist.</param>
    /// <param name="program">The program's folder.</param>
    public static string FolderOf(string service, string applicationData, string program)
    {
        var besideProgram = Path.Combine(program, "flameedge-state", service);
        if (applicationData.Length == 0)
        {
            return besideProgram;
        }

        // Any other program may create ~/.local/share later. The service must still find the state that it stored before.
        var usual = Path.Combine(applicationData, "flameedge", service);
        return Directory.Exists(besideProgram) && !Directory.Exists(usual) ? besideProgram : usual;
    }
}
