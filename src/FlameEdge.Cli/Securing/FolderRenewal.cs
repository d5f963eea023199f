using FlameEdge.Agent.Configuration;
using FlameEdge.Mqtt.Identity;

namespace FlameEdge.Cli.Securing;

/// <summary>
/// Renews the certificates of members that cannot request a renewal: brokers, operators, and other clients in the fleet's folder.
/// </summary>
/// <remarks>Each member keeps its key. So only one file changes, and a running program never reads a mismatched pair.</remarks>
/// <param name="path">The authority's folder; the fleet's folder is the one above.</param>
internal sealed class FolderRenewal(string path, TimeProvider time)
{
    private readonly string _fleet = Path.GetFullPath(Path.Combine(path, ".."));

    /// <summary>Renews the certificates that are in the second half of their lifetime, and writes a line for each.</summary>
    public void Run(TextWriter output)
    {
        var authority = PrivateAuthority.Open(path, time);
        var file = Path.Combine(_fleet, "policy.json");
        var policy = File.Exists(file) ? AgentPolicy.ReadOfFleet(file) : null;
        foreach (var present in authority.List().Where(identity => identity.KeyFile is not null))
        {
            var life = new CertificateLife(present.Issued, present.Expires);
            if ((present.IsServer || IsClientHere(present.Name, policy)) && life.UntilRenewal(time.GetUtcNow()) <= TimeSpan.Zero)
            {
                using var certificate = IdentityFolder.Load(present.CertificateFile);
                var wanted = new IdentityRequest(present.Name) { IsServer = present.IsServer, Hosts = present.Hosts };
                var renewed = authority.Certify(wanted with { Lifetime = life.Length }, certificate.PublicKey);
                output.WriteLine($"{renewed.Name}: renewed until {renewed.Expires.UtcDateTime:u}; {Deliver(renewed)}");
            }
        }
    }

    private string FileOf(string name) => Path.Combine(_fleet, name, $"{name}.pem");

    // Agents and controllers request their own renewals. A certificate issued here would replace theirs.
    private bool IsClientHere(string name, AgentPolicy? policy) =>
        policy is { Controllers: { } controllers }
        && !controllers.Contains(name)
        && !File.Exists(Path.Combine(_fleet, name, "agent.json"))
        && (policy.Operators?.Contains(name) == true || File.Exists(FileOf(name)));

    private string Deliver(IssuedIdentity renewed)
    {
        var file = FileOf(renewed.Name);
        if (!File.Exists(file))
        {
            return $"copy {renewed.CertificateFile} to its machine";
        }

        if (SigningRequest.FingerprintIn(file) != SigningRequest.FingerprintIn(renewed.CertificateFile))
        {
            return $"{file} has another key: call 'flame-edge fleet init' to bring certificate and key there";
        }

        // mosquitto may run as another user. A certificate is no secret.
        IdentityFolder.Put(file, File.ReadAllText(renewed.CertificateFile).TrimEnd('\n'), IdentityFolder.Readable, overwrite: true);
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(file, IdentityFolder.Readable);
        }

        return renewed.IsServer ? $"the broker must read {file} again, mosquitto after kill -HUP" : $"it is in {file}";
    }
}
