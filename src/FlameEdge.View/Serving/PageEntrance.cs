using System.Net;
using System.Security.Cryptography.X509Certificates;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.View.People;
using Microsoft.Extensions.Configuration;

namespace FlameEdge.View.Serving;

/// <summary>The page's endpoint and credentials. Access from other computers requires TLS, and a password or logins.</summary>
/// <param name="Endpoint">Address and port.</param>
/// <param name="Password">The password; null for none.</param>
/// <param name="Certificate">For TLS; null for plain HTTP.</param>
/// <param name="People">The logins.</param>
internal sealed record PageEntrance(IPEndPoint Endpoint, PagePassword? Password, PageCertificate? Certificate, PeopleList People)
{
    /// <summary>True if the printed address contains a key. Such a key is never accepted from other machines.</summary>
    public bool HasKeyInAddress => Password is null && IPAddress.IsLoopback(Endpoint.Address);

    /// <summary>Recognises requests through a proxy.</summary>
    public PageProxy Proxy { get; init; } = new(null);

    /// <summary>
    /// Reads the section <c>View</c>: <c>Address</c>, <c>Port</c>, <c>PasswordFile</c>, <c>PeopleFile</c>,
    /// <c>CertificateFile</c>, <c>KeyFile</c> and <c>Url</c>.
    /// </summary>
    /// <exception cref="TopologyException">A setting is invalid or missing.</exception>
    public static PageEntrance Read(IConfigurationSection view, TextWriter log, TimeProvider time)
    {
        var endpoint = EndpointOf(view["Address"] ?? "127.0.0.1", view["Port"] ?? "0");
        var files = new MqttOptions
        {
            PasswordFile = view["PasswordFile"],
            CertificateFile = view["CertificateFile"],
            KeyFile = view["KeyFile"],
        };
        if (files.CertificateFile is null != files.KeyFile is null)
        {
            throw new TopologyException("TLS needs a certificate and its key: give --page-cert-file and --page-key-file");
        }

        var people = new PeopleList(view["PeopleFile"], log);
        var hasPasswords = people.All.Count > 0 || files.PasswordFile is not null;
        if (!IPAddress.IsLoopback(endpoint.Address) && (!hasPasswords || files.CertificateFile is null))
        {
            throw new TopologyException(
                $"other machines can reach --address {endpoint.Address}, so the dashboard needs a password and TLS: "
                    + "add --page-cert-file and --page-key-file, and either --page-password-file or logins with 'flame-edge people add'. "
                    + "Or keep it on this machine and open it through SSH: ssh -L 8080:127.0.0.1:8080 HOST, with --port 8080 here"
            );
        }

        try
        {
            var credentials = new Credentials(files, time);
            return new(
                endpoint,
                credentials.Password() is { } password ? new(password, time) : null,
                files.CertificateFile is null ? null : new(credentials, log, time),
                people
            )
            {
                Proxy = new(Uri.TryCreate(view["Url"], UriKind.Absolute, out var url) ? url : null),
            };
        }
        catch (CredentialsException error)
        {
            throw new TopologyException(error.Message, error);
        }
    }

    /// <summary>The address to open in a browser.</summary>
    /// <param name="port">The port that the server has bound.</param>
    /// <param name="key">The key, which is added to the address if <see cref="HasKeyInAddress"/>.</param>
    public Uri AddressOf(int port, PageKey key)
    {
        var host =
            Endpoint.Address.Equals(IPAddress.Any) || Endpoint.Address.Equals(IPAddress.IPv6Any)
                ? Dns.GetHostName()
                : $"{new IPEndPoint(Endpoint.Address, port)}"[..^$":{port}".Length];
        if (Certificate is not null)
        {
            host = NameIn(Certificate.Current, host);
        }

        return new($"{(Certificate is null ? "http" : "https")}://{host}:{port}/{(HasKeyInAddress ? $"?key={key.Text}" : string.Empty)}");
    }

    // Browsers compare the host of the address with the certificate's names.
    private string NameIn(X509Certificate2 certificate, string host)
    {
        var isLoopback = IPAddress.IsLoopback(Endpoint.Address);
        var names = certificate.Extensions.OfType<X509SubjectAlternativeNameExtension>().ToList();
        var hosts = names
            .SelectMany(static one => one.EnumerateDnsNames())
            .Where(static name => Uri.CheckHostName(name) == UriHostNameType.Dns);
        var bare = host.Trim('[', ']');
        return Uri.CheckHostName(bare) != UriHostNameType.Unknown && certificate.MatchesHostname(bare, allowCommonName: false)
            ? host
            : hosts.FirstOrDefault(name => (name == "localhost") == isLoopback) ?? host;
    }

    private static IPEndPoint EndpointOf(string address, string port) =>
        !IPAddress.TryParse(address, out var ip)
            ? throw new TopologyException(
                $"--address is '{address}', but must be an IP address of this machine, such as 127.0.0.1, or 0.0.0.0 for all of them"
            )
        : !ushort.TryParse(port, out var number)
            ? throw new TopologyException($"--port is '{port}', but must be a number from 1 to 65535, or 0 for a free port")
        : new(ip, number);
}
