using System.CommandLine;
using System.CommandLine.Parsing;
using FlameEdge.Diagnostics;

namespace FlameEdge.Agent.Settings;

/// <summary>Completes a command line with what stands in variables, and below them in a settings file. What is written on the command line always wins.</summary>
internal static class ClientSettings
{
    private const string FileVariable = "FLAMEEDGE_CONFIG";

    // Plans against classes of devices, not against the fleet at a broker.
    private const string WithoutBroker = "--profiles";

    /// <summary>The options that the command line lacks, with their values.</summary>
    /// <exception cref="TopologyException">The settings file cannot be used.</exception>
    public static IReadOnlyList<(string Option, SettingValue Value)> Missing(ParseResult parsed)
    {
        var command = parsed.CommandResult.Command;
        if (command.Options.OfType<SettingsOption>().FirstOrDefault() is not { } config || IsGiven(parsed, WithoutBroker))
        {
            return [];
        }

        var file = SettingsFile.Read(parsed.GetResult(config) is { Tokens: [var token, ..] } ? token.Value : Variable(FileVariable));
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

    /// <summary>Where the broker's address may stand, for who left it out; nothing for any other fault.</summary>
    public static string HintFor(ParseResult parsed, string problem) =>
        problem.Contains("'--broker' is required", StringComparison.Ordinal)
        && parsed.CommandResult.Command.Options.OfType<SettingsOption>().Any()
            ? $"{SettingsFile.DefaultName} or FLAMEEDGE_BROKER can name it for every command; "
            : string.Empty;

    /// <summary>A controller's own name is the one by which operators ask it. The agent of <c>watch</c> takes no person's name.</summary>
    private static ClientSetting? SettingOf(Command command, string option) =>
        (command.Name, option) switch
        {
            ("watch", "--name") => null,
            ("controller", "--name") => SettingOf(command, "--controller"),
            _ => ClientSetting.All.FirstOrDefault(setting => setting.Option == option),
        };

    private static SettingValue? ValueOf(ClientSetting setting, IReadOnlyDictionary<ClientSetting, SettingValue> file) =>
        Variable(setting.Variable) is { } text ? new SettingValue(text, setting.Variable)
        : file.TryGetValue(setting, out var value) ? value
        : null;

    /// <summary>An empty variable is none, as in most programs.</summary>
    private static string? Variable(string name) => Environment.GetEnvironmentVariable(name) is { Length: > 0 } text ? text : null;

    private static bool IsGiven(ParseResult parsed, string option) =>
        parsed.CommandResult.Command.Options.FirstOrDefault(known => known.Name == option) is { } known
        && parsed.GetResult(known) is { Implicit: false };

    /// <summary>Whether the broker that is met speaks TLS, wherever its address stands.</summary>
    private static bool IsTls(ParseResult parsed, List<(string Option, SettingValue Value)> missing)
    {
        var address = missing.Find(item => item.Option == "--broker").Value.Text
            ?? parsed.Tokens.Select(token => token.Value).FirstOrDefault(text => text.Contains("://", StringComparison.Ordinal));
        return address?.StartsWith("mqtts://", StringComparison.OrdinalIgnoreCase) == true
            || address?.StartsWith("wss://", StringComparison.OrdinalIgnoreCase) == true
            || address?.StartsWith("https://", StringComparison.OrdinalIgnoreCase) == true;
    }
}
