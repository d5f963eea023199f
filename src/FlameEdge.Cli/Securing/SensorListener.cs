using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Securing;

/// <summary>The port on which sensors log in with a password. A port of mosquitto takes either passwords or certificates.</summary>
/// <param name="address">The address at which sensors reach the broker.</param>
/// <param name="broker">The broker's folder.</param>
internal sealed class SensorListener(Uri address, MosquittoFolder broker)
{
    /// <summary>The file with the password hashes, in the broker's folder.</summary>
    public const string Passwords = "passwords";

    private const int PlainPort = 1883;
    private const int TlsPort = 8883;

    private bool IsTls => address.Scheme == "mqtts";

    private int Port =>
        address.Port > 0 ? address.Port
        : IsTls ? TlsPort
        : PlainPort;

    /// <summary>The default address for sensors. It uses TLS, on the port after the broker's.</summary>
    public static Uri Usual(Uri broker, int port) => new UriBuilder(broker) { Port = port < ushort.MaxValue ? port + 1 : port - 1 }.Uri;

    /// <summary>Refuses an address or a configuration with which sensors could not log in, or would have no limits.</summary>
    /// <exception cref="TopologyException">The address or the configuration is unusable.</exception>
    public void RequireUsable(string host)
    {
        var settings = broker.Settings();
        var own = settings.SkipWhile(words => MosquittoFolder.PortOf(words) != Port).ToList();
        own = [.. own.Take(1), .. own.Skip(1).TakeWhile(static words => MosquittoFolder.PortOf(words) is null)];
        var problem = own switch
        {
            _ when address.Scheme is not ("mqtt" or "mqtts") => "write mqtts://host:port, or mqtt://host:port for sensors without TLS",
            _ when Port == broker.Port || own.Exists(static words => words is ["require_certificate", "true"]) =>
                $"port {Port} requires certificates; choose another one with --sensor-broker",
            [_, ..] when own.Exists(static words => words[0] == "certfile") != IsTls =>
                $"mosquitto.conf has port {Port} {(IsTls ? "without" : "with")} TLS; choose another one with --sensor-broker",
            [] when IsTls && address.Host != host => $"the broker's certificate is for {host}; write this host in --sensor-broker",
            [] when settings.Any(static words => words is ["per_listener_settings", "true"]) =>
                $"mosquitto.conf has per_listener_settings; add a listener on port {Port} with acl_file and password_file yourself",
            _ when settings.Any(static words => words is ["password_file", not Passwords]) =>
                $"mosquitto.conf names another password_file; rename that file to '{Passwords}'",
            _ => null,
        };
        if (problem is not null)
        {
            throw new TopologyException($"sensors cannot log in at {address.Scheme}://{address.Host}:{Port}: {problem}");
        }
    }

    /// <summary>The lines that mosquitto's configuration lacks.</summary>
    public IEnumerable<string> MissingLines()
    {
        if (!broker.Ports().Contains(Port))
        {
            yield return $"\n# Sensors log in here with a password{(IsTls ? string.Empty : ", which others on the network can read")}.";
            yield return $"listener {Port}{MosquittoFolder.InterfaceOf(address)}";
            if (IsTls)
            {
                yield return "certfile broker.pem\nkeyfile broker.key";
            }
        }

        if (!broker.Settings().Any(static words => words[0] == "password_file"))
        {
            yield return $"password_file {Passwords}";
        }
    }
}
