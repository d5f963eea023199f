using System.CommandLine;
using FlameEdge.Diagnostics;

namespace FlameEdge.Agent.Settings;

/// <summary>
/// Completes a command line from environment variables, and then from a settings file. Options on the command line always win.
/// </summary>
internal static class ClientSettings
{
    private const string FileVariable = "FLAMEEDGE_CONFIG";

    // This option plans for classes of gateways, so no broker is used.
    private const string WithoutBroker = "--profiles";

    /// <summary>The options that the command line lacks, with their values.</summary>
    /// <exception cref="TopologyException">The settings file cannot be used.</exception>
    public static IReadOnlyList<(string Option, SettingValue Value)> Missing(
        ParseResult parsed,
        string serviceFile = SettingsFile.OfService
    )
    {
        var command = parsed.CommandResult.Command;
        if (command.Options.OfType<SettingsOption>().FirstOrDefault() is not { } config || IsGiven(parsed, WithoutBroker))
        {
            return [];
        }

        var file = SettingsFile.Read(parsed.GetResult(config) is { Tokens: [var token, ..] } ? token.Value : Variable(FileVariable));

        // Windows has no such service, and any user can make its folder there.
        var hasService = !OperatingSystem.IsWindows() && File.Exists(serviceFile);
        file = file.Count == 0 && LacksBroker(parsed) && hasService ? SettingsFile.Read(serviceFile) : file;
        List<(string Option, SettingValue Value)> missing = [];
        foreach (var option in command.Options.Select(option => option.Name).Where(option => !IsGiven(parsed, option)))
        {
            if (
                SettingOf(command, option) is { } setting
                && (setting.Partner is null || !IsGiven(parsed, setting.Partner))
                && ValueOf(setting, file) is { } value
            )
            {
                missing.Add((option, value));
            }
        }

        return IsTls(parsed, missing) ? missing : [.. missing.Where(item => SettingOf(command, item.Option) is not { NeedsTls: true })];
    }

    /// <summary>If <c>--broker</c> is missing, a hint on where else to set it; empty for any other fault.</summary>
    public static string HintFor(ParseResult parsed, string problem) =>
        problem.Contains("'--broker' is required", StringComparison.Ordinal)
        && parsed.CommandResult.Command.Options.OfType<SettingsOption>().Any()
            ? $"{SettingsFile.DefaultName} or FLAMEEDGE_BROKER can name it for every command; "
            : string.Empty;

    /// <summary>
    /// The setting for an option of a command. A controller's <c>--name</c> uses the setting of <c>--controller</c>. The agent of
    /// <c>watch</c> does not use the operator's name.
    /// </summary>
    private static ClientSetting? SettingOf(Command command, string option) =>
        (command.Name, option) switch
        {
            ("watch" or "install", "--name") => null,
            ("controller", "--name") => SettingOf(command, "--controller"),
            _ => ClientSetting.All.FirstOrDefault(setting => setting.Option == option),
        };

    // Only a command that would fail gets the service's settings, so its login never goes to another broker.
    private static bool LacksBroker(ParseResult parsed) =>
        parsed.CommandResult.Command.Options.Any(static option => option is { Name: "--broker", Required: true })
        && !IsGiven(parsed, "--broker")
        && Variable("FLAMEEDGE_BROKER") is null;

    private static SettingValue? ValueOf(ClientSetting setting, IReadOnlyDictionary<ClientSetting, SettingValue> file) =>
        Variable(setting.Variable) is { } text ? new SettingValue(text, setting.Variable)
        : file.TryGetValue(setting, out var value) ? value
        : null;

    /// <summary>Reads an environment variable. An empty one counts as unset, as in most programs.</summary>
    private static string? Variable(string name) => Environment.GetEnvironmentVariable(name) is { Length: > 0 } text ? text : null;

    private static bool IsGiven(ParseResult parsed, string option) =>
        parsed.CommandResult.Command.Options.FirstOrDefault(known => known.Name == option) is { } known
        && parsed.GetResult(known) is { Implicit: false };

    /// <summary>True if the broker's address uses TLS, whether it comes from the command line or from the settings.</summary>
    private static bool IsTls(ParseResult parsed, List<(string Option, SettingValue Value)> missing)
    {
        var address = missing.Find(item => item.Option == "--broker").Value.Text
            ?? parsed.Tokens.Select(token => token.Value).FirstOrDefault(text => text.Contains("://", StringComparison.Ordinal));
        return address?.StartsWith("mqtts://", StringComparison.OrdinalIgnoreCase) == true
            || address?.StartsWith("wss://", StringComparison.OrdinalIgnoreCase) == true
            || address?.StartsWith("https://", StringComparison.OrdinalIgnoreCase) == true;
    }
}
