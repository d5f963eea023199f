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
        (string Option, string? Value)[] given =
        [
            ("--broker", string.Join(',', options.Brokers.Addresses)),
            ("--cluster", options.IsBalanced ? "true" : null),
            ("--ca-file", FullPath(options.CaFile)),
            ("--cert-file", FullPath(options.CertificateFile)),
            ("--key-file", FullPath(options.KeyFile)),
            ("--user", options.User ?? (options.PasswordFile is null ? null : controller)),
            ("--password-file", FullPath(options.PasswordFile)),
            ("--prefix", options.Prefix == "flameedge" ? null : options.Prefix),
            ("--protocol", options.Protocol == "auto" ? null : options.Protocol),
            ("--broker-profile", FullPath(options.BrokerProfile)),
            ("--controller", controller == "controller" || isStandby ? null : controller),
        ];
        // Options without a value are filtered out before they are quoted.
        var words = given.Where(item => item.Value is not null).Select(item => $"{item.Option} {ShellWord.Of(item.Value!)}");
        return $"flame-edge job list {string.Join(' ', words)}";
    }

    private static string? FullPath(string? file) => file is null ? null : Path.GetFullPath(file);
}
