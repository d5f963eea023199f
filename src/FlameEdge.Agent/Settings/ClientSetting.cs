namespace FlameEdge.Agent.Settings;

/// <summary>An option of the verbs over a broker that need not be written each time.</summary>
/// <param name="Option">The option.</param>
/// <param name="Key">Its key in a settings file.</param>
internal sealed record ClientSetting(string Option, string Key)
{
    /// <summary>All of them; docs/reference/commands.md is made of them.</summary>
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

    /// <summary>The variable with its value.</summary>
    public string Variable => $"FLAMEEDGE_{Option[2..].Replace('-', '_').ToUpperInvariant()}";

    /// <summary>True where it is a path, which in a settings file starts at the file's folder.</summary>
    public bool IsFile { get; init; }

    /// <summary>True where it means nothing without TLS.</summary>
    public bool NeedsTls { get; init; }

    /// <summary>The option that belongs to it: where that one stands on the command line, this one is not taken from elsewhere.</summary>
    public string? Partner { get; init; }
}
