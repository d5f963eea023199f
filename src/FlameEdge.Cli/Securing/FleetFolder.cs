using System.Security.Cryptography.X509Certificates;
using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Settings;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Access;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Securing;

/// <summary>The files of a secured fleet. Each member's folder is all that it needs, and can be moved to its machine.</summary>
/// <remarks><code>
/// identity/        the authority; it stays with the owner
/// policy.json      the controllers and operators; every member gets a copy
/// members.json     sensors, people and filters
/// broker/          mosquitto.conf, acl, passwords, and the broker's certificate
/// NAME/            certificate and key, or a sensor's password; agent.json of an agent, flame-edge.json of the others
/// </code></remarks>
internal sealed class FleetFolder(string path, Uri broker, TimeSpan lifetime)
{
    public const string PolicyFile = "policy.json";
    public const string Broker = "broker";
    private const string AgentFile = "agent.json";

    /// <summary>Writes the missing files. Existing members stay in the fleet.</summary>
    /// <exception cref="TopologyException">A name is invalid, or two members have the same name.</exception>
    /// <exception cref="StateException">A file cannot be written.</exception>
    public void Write(FleetChange change, TextWriter output)
    {
        var policy = File.Exists(Of(PolicyFile)) ? AgentPolicy.ReadOfFleet(Of(PolicyFile)) : new AgentPolicy();
        var controllers = Members(change.Controllers, policy.Controllers, "controller");
        var operators = Members(change.Operators, policy.Operators, "operator");
        var authority = HasAuthority ? PrivateAuthority.Open(Of("identity"), TimeProvider.System) : null;
        List<string> agents = [.. AgentsThere(authority).Union(change.Agents, StringComparer.Ordinal).Order(StringComparer.Ordinal)];
        if (agents.Count == 0)
        {
            throw new TopologyException("a fleet needs agents: name them with --agents press-1,press-2");
        }

        // Names, filters and addresses are checked before anything is written.
        var mosquitto = new MosquittoFolder(Of(Broker), broker);
        var former = FleetMembers.Read(path);
        var members = Changed(former, change, mosquitto.Port);
        var programs = new AccessRequest
        {
            Agents = Ids(agents),
            Controllers = Ids(controllers),
            Operators = Ids(operators),
        };
        var rights = new FleetRights(members.RightsWith(programs), former.RightsWith(programs), AccessRules.For(programs));
        if ((rights.Wanted.Find(Broker) ?? rights.Wanted.Find("identity")) is { } taken)
        {
            throw new TopologyException($"'{taken.User}' is a folder of the fleet itself: choose another name for this member");
        }

        rights.Wanted.Users.ToList().ForEach(user => authority?.RequireNotRetired(user.User));
        var (text, changes) = mosquitto.Plan(rights, name => authority?.IsRetired(name) == true);
        var listener = members.SensorBroker is { } address ? new SensorListener(address, mosquitto) : null;
        listener?.RequireUsable(broker.Host);
        RequireItsBroker(authority);
        var isNew = authority is null;
        authority ??= PrivateAuthority.Create(Of("identity"), TimeProvider.System);
        Put(Of(PolicyFile), PolicyText.With(File.Exists(Of(PolicyFile)) ? File.ReadAllText(Of(PolicyFile)) : null, controllers, operators));
        Certify(authority, Broker, isServer: true);
        List<string> leaving = [.. rights.Former.Users.Select(user => user.User).Where(name => rights.Wanted.Find(name) is null)];
        mosquitto.Write(text, [.. changes, .. WriteSensors(members, change.Members, leaving, output)], listener, output);
        members.Write(path);
        leaving.ForEach(name => authority.Retire(name));
        foreach (var name in agents)
        {
            Certify(authority, name);
            PutPolicy(name);
            PutOnce(Path.Combine(Of(name), AgentFile), AgentText(name));
        }

        foreach (var name in controllers.Concat(operators).Concat(members.People))
        {
            Certify(authority, name);
            PutPolicy(name);
            PutOnce(
                Path.Combine(Of(name), SettingsFile.DefaultName),
                ClientText(name, controllers[0], isController: controllers.Contains(name))
            );
        }

        members.Warnings(rights.Wanted, programs.Agents).ToList().ForEach(output.WriteLine);
        var names = string.Join(", ", controllers.Concat(operators).Concat(agents).Concat(members.People));
        output.WriteLine(
            $"{Path.GetFullPath(path)}: the broker, {names}. "
                + $"Start each in its folder, the broker first; keep {Path.Combine(path, "identity")} to yourself"
        );
        if (isNew)
        {
            output.WriteLine(
                $"The certificates end in {lifetime.TotalDays:0} days, and nothing renews them by itself: "
                    + "run `flame-edge identity renew` regularly, for example from cron"
            );
        }
    }

    private bool HasAuthority => File.Exists(Path.Combine(Of("identity"), "ca.pem"));

    private static List<AgentId> Ids(IEnumerable<string> names) => [.. names.Select(name => new AgentId(name))];

    private static List<string> Members(IReadOnlyList<string> named, IReadOnlyList<string>? before, string usual) =>
        [.. (before ?? []).Union(named, StringComparer.Ordinal).DefaultIfEmpty(usual)];

    private string Of(string name) => Path.Combine(path, name);

    private FleetMembers Changed(FleetMembers former, FleetChange change, int port)
    {
        if (change.Removed.Except(former.Items(), StringComparer.Ordinal).FirstOrDefault() is { } unknown)
        {
            throw new TopologyException(
                $"--remove '{unknown}': {Of(FleetMembers.FileName)} has no such sensor, person or filter. "
                    + "Retire a gateway with `flame-edge fleet forget`"
            );
        }

        var members = former.Without(change.Removed).With(change.Members);
        return members is { Sensors.Count: > 0, SensorBroker: null }
            ? members with
            {
                SensorBroker = SensorListener.Usual(broker, port),
            }
            : members;
    }

    /// <summary>Gives logins to new and named sensors, and reports what has changed for the broker.</summary>
    private List<string> WriteSensors(FleetMembers members, FleetMembers named, List<string> leaving, TextWriter output)
    {
        if (members.SensorBroker is not { } address)
        {
            return [];
        }

        var logins = new SensorLogins(path, Path.Combine(Of(Broker), SensorListener.Passwords));
        logins.Remove(leaving);
        List<string> changes = [];
        foreach (var name in members.Sensors.Keys.Where(name => named.Sensors.ContainsKey(name) || !logins.Has(name)))
        {
            MakeFolder(Of(name));
            Put(Path.Combine(Of(name), "ca.pem"), File.ReadAllText(Path.Combine(Of("identity"), "ca.pem")));
            if (logins.Give(name))
            {
                changes.Add($"a password for {name}");
                output.WriteLine(
                    $"{name} logs in at {address.Scheme}://{address.Authority} "
                        + $"with its name and the password in {logins.FileOf(name)}"
                );
            }
        }

        return changes;
    }

    /// <summary>
    /// Checks that new members can reach the fleet's broker. The broker must listen on the given port, and its certificate must name the
    /// given host.
    /// </summary>
    private void RequireItsBroker(PrivateAuthority? authority)
    {
        var folder = new MosquittoFolder(Of(Broker), broker);
        var ports = folder.Ports();
        if (ports.Count > 0 && !ports.Contains(folder.Port) && !IsUsed(Address))
        {
            throw new TopologyException(
                $"this fleet's broker listens on port {string.Join(" and ", ports)}, not on {folder.Port} ({Of(Broker)}): "
                    + $"write --broker mqtts://{broker.Host}:{ports[0]}, or choose another --folder for another fleet"
            );
        }

        var identity = authority?.List().FirstOrDefault(identity => identity.Name == Broker && identity.KeyFile is not null);
        if (identity is not { Hosts: [var host, ..] } || identity.Expires <= TimeProvider.System.GetUtcNow())
        {
            return; // The broker gets a new certificate for this host.
        }

        using var certificate = X509CertificateLoader.LoadCertificateFromFile(identity.CertificateFile);
        if (!certificate.MatchesHostname(broker.DnsSafeHost, allowCommonName: false))
        {
            throw new TopologyException(
                $"the certificate of this fleet's broker is for {string.Join(" and ", identity.Hosts)}, not for {broker.Host}: "
                    + $"write --broker mqtts://{host}:{folder.Port}, or choose another --folder for another fleet"
            );
        }
    }

    /// <summary>True if a member already uses this address. Its port may be forwarded to the broker's port.</summary>
    private bool IsUsed(string address) =>
        Directory
            .EnumerateDirectories(path)
            .SelectMany(folder => new[] { Path.Combine(folder, AgentFile), Path.Combine(folder, SettingsFile.DefaultName) })
            .Any(file => File.Exists(file) && File.ReadAllText(file).Contains($"\"{address}\"", StringComparison.Ordinal));

    /// <summary>The agents that have a folder here. Retired agents are left out, because they have no certificate.</summary>
    private IEnumerable<string> AgentsThere(PrivateAuthority? authority) =>
        (authority?.List() ?? [])
            .Where(identity => identity.KeyFile is not null && File.Exists(Path.Combine(Of(identity.Name), AgentFile)))
            .Select(identity => identity.Name);

    /// <summary>Gives a member its certificate and the authority's.</summary>
    private void Certify(PrivateAuthority authority, string name, bool isServer = false)
    {
        var folder = Of(name);
        var present = authority.List().FirstOrDefault(identity => identity.Name == name && identity.KeyFile is not null);
        var identity =
            present is not null && present.Expires > TimeProvider.System.GetUtcNow()
                ? present
                : authority.Issue(
                    new IdentityRequest(name)
                    {
                        IsServer = isServer,
                        Hosts = isServer ? [broker.Host] : [],
                        Lifetime = lifetime,
                    }
                );
        MakeFolder(folder);
        Put(Path.Combine(folder, "ca.pem"), File.ReadAllText(Path.Combine(Of("identity"), "ca.pem")));
        var hasPair = File.Exists(Path.Combine(folder, $"{name}.pem")) && File.Exists(Path.Combine(folder, $"{name}.key"));

        // An agent that has renewed its certificate no longer uses the key in its folder.
        if (File.Exists(identity.KeyFile) || !hasPair)
        {
            Put(Path.Combine(folder, $"{name}.pem"), File.ReadAllText(identity.CertificateFile));
        }

        // A gateway that was taken back into the fleet has the only copy of its key.
        if (File.Exists(identity.KeyFile))
        {
            Put(Path.Combine(folder, $"{name}.key"), File.ReadAllText(identity.KeyFile));
        }
    }

    private static void MakeFolder(string folder)
    {
        if (OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(folder);
        }
        else
        {
            Directory.CreateDirectory(folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        }
    }

    private string AgentText(string name) =>
        $$"""
            {
              "name": "{{name}}",
              "broker": { "url": "{{Address}}", "caFile": "ca.pem", "certificateFile": "{{name}}.pem", "keyFile": "{{name}}.key" },
              "state": "state",
              "policy": "{{PolicyFile}}"
            }
            """;

    private string ClientText(string name, string controller, bool isController) =>
        $$"""
            {
              "broker": "{{Address}}",
              "caFile": "ca.pem",
              "certificateFile": "{{name}}.pem",
              "keyFile": "{{name}}.key",
              {{(isController ? string.Empty : $"\"name\": \"{name}\",\n  ")}}"controller": "{{(isController ? name : controller)}}",
              "policy": "{{PolicyFile}}"
            }
            """;

    private string Address => $"mqtts://{broker.Authority}";

    private void PutPolicy(string name)
    {
        var file = Path.Combine(Of(name), PolicyFile);
        var fleet = File.ReadAllText(Of(PolicyFile));
        Put(file, File.Exists(file) ? PolicyText.Updated(File.ReadAllText(file), fleet) : fleet);
    }

    /// <summary>Writes a file only if it is missing, because the owner may have edited a member's settings.</summary>
    private static void PutOnce(string file, string text)
    {
        if (!File.Exists(file))
        {
            Put(file, text);
        }
    }

    // A running program connects again when its certificate's file is written, so a file that is right stays untouched.
    private static void Put(string file, string text)
    {
        var wanted = text.ReplaceLineEndings("\n").TrimEnd('\n');
        if (!File.Exists(file) || File.ReadAllText(file).TrimEnd('\n') != wanted)
        {
            IdentityFolder.Put(file, wanted, UnixFileMode.UserRead | UnixFileMode.UserWrite, overwrite: true);
        }
    }
}
