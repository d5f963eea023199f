using FlameEdge.Agent.Settings;
using FlameEdge.Cli.Output;
using FlameEdge.Mqtt;

namespace FlameEdge.Cli.Operating;

/// <summary>
/// Builds the command that lists a controller's jobs. It works from any folder and includes all options that the broker needs.
/// </summary>
internal static class WatchCommand
{
    /// <summary>Builds the command line.</summary>
    /// <param name="options">The controller's broker options.</param>
    /// <param name="controller">The controller's name.</param>
    /// <param name="isStandby">True if another controller may be active. The tool then finds the active one by itself.</param>
    public static string Of(MqttOptions options, string controller, bool isStandby = false)
    {
        (string Option, string? Text)[] given =
        [
            .. ClientSetting.Of(options).Select(static value => (value.Setting.Option, value.Text)),
            ("--user", options is { User: null, PasswordFile: not null } ? controller : null),
            ("--controller", controller == "controller" || isStandby ? null : controller),
        ];
        var words = from item in given where item.Text is not null select $"{item.Option} {ShellWord.Of(item.Text)}";
        return $"flame-edge job list {string.Join(' ', words)}";
    }
}
