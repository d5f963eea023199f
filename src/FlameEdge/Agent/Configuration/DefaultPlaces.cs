namespace FlameEdge.Agent.Configuration;

/// <summary>Where an agent looks for its configuration and keeps its state, unless they are named.</summary>
internal sealed record DefaultPlaces(string Config, string State)
{
    /// <summary>The places on Linux and macOS. Up to 3bb77835 they held on Windows too, where any user can make these folders.</summary>
    public static DefaultPlaces Unix { get; } = new("/etc/flameedge/agent.json", "/var/lib/flameedge");

    /// <summary>The places on this system.</summary>
    public static DefaultPlaces Here { get; } = OperatingSystem.IsWindows() ? OfUser() : Unix;

    /// <summary>Names the files and the state at former default places, with the options that open them.</summary>
    public IEnumerable<string> UnusedAt(DefaultPlaces former, bool isConfigNamed, bool isStateNamed)
    {
        const string Reason = "is not used, because any user of this machine can make it. If it is yours";
        var config = Path.GetFullPath(former.Config);
        var dropIns = Path.ChangeExtension(config, ".d");
        if (!isConfigNamed && former.Config != Config && (File.Exists(config) || Directory.Exists(dropIns)))
        {
            yield return File.Exists(config)
                ? $"{config} {Reason}, add --config {config}, or move it to {Config}"
                : $"{dropIns} {Reason}, move it to {Path.ChangeExtension(Config, ".d")}";
        }

        var state = Path.GetFullPath(former.State);
        if (!isStateNamed && former.State != State && Directory.Exists(state))
        {
            yield return $"the state in {state} {Reason}, add --state {state}";
        }
    }

    private static DefaultPlaces OfUser()
    {
        var own = Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify);
        var folder = Path.Combine(own.Length > 0 ? own : AppContext.BaseDirectory, "flameedge");
        return new(Path.Combine(folder, "agent.json"), Path.Combine(folder, "state"));
    }
}
