namespace FlameEdge.Hosting;

/// <summary>The default state folders of a host's services.</summary>
internal static class HostedState
{
    /// <summary>
    /// The state folder of a service. It is below systemd's state directory if that is set, otherwise in the user's application data.
    /// </summary>
    public static string FolderOf(string name)
    {
        var given = Environment.GetEnvironmentVariable("STATE_DIRECTORY")?.Split(':')[0];
        var data = Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData);

        // A user without a home has no application data.
        return Path.Combine(
            !string.IsNullOrEmpty(given) ? given
                : data.Length > 0 ? Path.Combine(data, "flameedge")
                : Path.Combine(AppContext.BaseDirectory, "flameedge-state"),
            name.Length > 0 ? name : "agent"
        );
    }
}
