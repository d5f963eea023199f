using System.CommandLine;
using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Verbs;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;

namespace FlameEdge.Cli.Searching;

/// <summary>The options for a broker that only the sensors use.</summary>
internal sealed class SensorBrokerArguments
{
    private readonly Option<string?> _url = Of("broker", "URL", "address of the sensors' broker, if they do not use the fleet's");
    private readonly Option<string?> _user = Of("user", "NAME", "user name at the sensors' broker; by default the agent's name");
    private readonly Option<string?> _password = Of("password-file", "FILE", "file with the password for the sensors' broker");
    private readonly Option<string?> _authority = Of("ca-file", "FILE", "PEM file with the authorities for the sensors' broker");
    private readonly Option<string?> _certificate = Of("cert-file", "FILE", "PEM file with the certificate to log in there");
    private readonly Option<string?> _key = Of("key-file", "FILE", "PEM file with the private key of that certificate");

    /// <summary>Adds the options to a verb.</summary>
    public SensorBrokerArguments(Command verb)
    {
        _password.Validators.Add(RunOptionChecks.PasswordFile);
        verb.Add(_url);
        Array.ForEach(Login, verb.Add);
    }

    public static IReadOnlyList<string> Names { get; } = [.. ValuesOf(null).Select(static value => value.Option)];

    private Option<string?>[] Login => [_user, _password, _authority, _certificate, _key];

    /// <summary>Each option with its key below <c>sensorBroker</c>, and its value. Paths are absolute.</summary>
    public static (string Option, string Key, string? Text)[] ValuesOf(MqttOptions? options) =>
        [
            ("--sensor-broker", "url", options?.Brokers.ToString()),
            ("--sensor-user", "user", options?.User),
            ("--sensor-password-file", "passwordFile", Full(options?.PasswordFile)),
            ("--sensor-ca-file", "caFile", Full(options?.CaFile)),
            ("--sensor-cert-file", "certificateFile", Full(options?.CertificateFile)),
            ("--sensor-key-file", "keyFile", Full(options?.KeyFile)),
        ];

    /// <summary>Reads the options; null without <c>--sensor-broker</c>.</summary>
    /// <exception cref="TopologyException">The address is wrong, or the options do not fit together.</exception>
    public MqttOptions? Read(ParseResult parsed)
    {
        if (parsed.GetValue(_url) is not { } url)
        {
            return Array.Find(Login, option => parsed.GetValue(option) is not null) is { } lone
                ? throw new TopologyException($"{lone.Name} needs {_url.Name}")
                : null;
        }

        if (Array.Find(Login, option => parsed.GetValue(option) is "") is { } empty)
        {
            throw new TopologyException($"{empty.Name} is empty; give it a value, or leave it out");
        }

        var options = new MqttOptions
        {
            Brokers = BrokerList.TryParse(url, out var brokers)
                ? brokers
                : throw new TopologyException($"{_url.Name} {BrokerAddress.Shown(url)} is not an address: write {BrokerAddress.Form}"),
            User = parsed.GetValue(_user),
            PasswordFile = parsed.GetValue(_password),
            CaFile = parsed.GetValue(_authority),
            CertificateFile = parsed.GetValue(_certificate),
            KeyFile = parsed.GetValue(_key),
        };
        return SensorBrokerKeys.FaultOf(options) is { } fault ? throw new TopologyException($"{_url.Name}: {fault}") : options;
    }

    private static string? Full(string? path) => path is null ? null : Path.GetFullPath(path);

    private static Option<string?> Of(string name, string value, string meaning) =>
        new($"--sensor-{name}") { Description = meaning, HelpName = value };
}
