namespace FlameEdge.Agent.Settings;

/// <summary>A broker option whose value can also come from an environment variable or a settings file.</summary>
/// <param name="Option">The option's name on the command line.</param>
/// <param name="Key">Its key in a settings file.</param>
internal sealed record ClientSetting(string Option, string Key)
{
    /// <summary>All options that a variable or a settings file can set. docs/reference/commands.md is generated from them.</summary>
    public static IReadOnlyList<ClientSetting> All { get; } =
    [
        new("--broker", "broker"),
        new("--ca-file", "caFile") { IsFile = true, NeedsTls = true },
        new("--cert-file", "certificateFile")
        {
            IsFile = true,
            NeedsTls = true,
            Partner = "--key-file",
        },
        new("--key-file", "keyFile")
        {
            IsFile = true,
            NeedsTls = true,
            Partner = "--cert-file",
        },
        new("--user", "user") { Partner = "--password-file" },
        new("--password-file", "passwordFile") { IsFile = true, Partner = "--user" },
        new("--name", "name"),
        new("--controller", "controller"),
        new("--prefix", "prefix"),
        new("--policy", "policy") { IsFile = true },
        new("--protocol", "protocol"),
        new("--broker-profile", "brokerProfile") { IsFile = true },
        new("--cluster", "cluster"),
    ];

    /// <summary>The name of the environment variable for the option.</summary>
    public string Variable => $"FLAMEEDGE_{Option[2..].Replace('-', '_').ToUpperInvariant()}";

    /// <summary>True if the value is a path. In a settings file, a relative path starts at the file's folder.</summary>
    public bool IsFile { get; init; }

    /// <summary>True if the option applies only with TLS.</summary>
    public bool NeedsTls { get; init; }

    /// <summary>A related option. If the command line has that option, this one is not taken from variables or the settings file.</summary>
    public string? Partner { get; init; }
}
