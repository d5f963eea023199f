using System.Globalization;
using FlameEdge.Agent.Files;
using FlameEdge.Mqtt.Access;
using FlameEdge.Mqtt.Access.Files;
using FlameEdge.Mqtt.Identity;

namespace FlameEdge.Cli.Securing;

/// <summary>A folder with all files that <c>mosquitto -c mosquitto.conf</c> needs.</summary>
internal sealed class MosquittoFolder(string path, Uri broker)
{
    /// <summary>The name of the rights file.</summary>
    public const string Rights = "acl";

    private const string File = "mosquitto.conf";

    // If root starts mosquitto, it switches to this user before it reads its key.
    private const string User = "mosquitto";

    private const int UsualPort = 8883;

    /// <summary>The port of the broker's address.</summary>
    public int Port => broker.Port < 0 ? UsualPort : broker.Port;

    private string RightsPath => Path.Combine(path, Rights);

    /// <summary>The interface for a <c>listener</c> line. A broker with a loopback address listens only on that interface.</summary>
    public static string InterfaceOf(Uri address) =>
        !address.IsLoopback ? string.Empty
        : address.HostNameType == UriHostNameType.IPv6 ? " ::1"
        : " 127.0.0.1";

    /// <summary>The port that a line of the configuration opens; null for other lines.</summary>
    public static int? PortOf(string[] words) =>
        words is ["listener" or "port", var text, ..] && int.TryParse(text, CultureInfo.InvariantCulture, out var port) && port > 0
            ? port
            : null;

    /// <summary>The new text of the rights file, and what changes in it.</summary>
    /// <exception cref="Diagnostics.TopologyException">mosquitto would reject the new text.</exception>
    public (string Text, IReadOnlyList<string> Changes) Plan(FleetRights rights, Predicate<string> isRetired)
    {
        var update = rights.Update(System.IO.File.Exists(RightsPath) ? System.IO.File.ReadAllText(RightsPath) : null, isRetired);
        MosquittoFormat.RequireValid(update.Text, RightsPath);
        return update;
    }

    /// <summary>Writes configuration and rights beside the broker's certificate, readable by the user that mosquitto runs as.</summary>
    /// <param name="rights">The text of the rights file.</param>
    /// <param name="changes">Descriptions of the changes, for which a running broker must reload its files.</param>
    /// <param name="sensors">The listener at which sensors log in; null for a fleet without sensors.</param>
    /// <param name="output">Receives notes for the owner.</param>
    public void Write(string rights, IReadOnlyList<string> changes, SensorListener? sensors, TextWriter output)
    {
        var isThere = System.IO.File.Exists(Path.Combine(path, File));
        var user = FileOwner.IsRoot ? FileOwner.Find(User) : null;
        var staysRoot = FileOwner.IsRoot && (user is null || !IsOpenTo(path));
        if (!System.IO.File.Exists(RightsPath))
        {
            Put(Rights, rights);
        }
        else if (changes.Count > 0)
        {
            new RightsFile(RightsPath, new MosquittoAccess()).Replace(rights);
        }

        if (!isThere)
        {
            Put(File, Configuration(staysRoot));
        }

        var more = string.Join('\n', sensors?.MissingLines() ?? []);
        if (more.Length > 0)
        {
            Put(File, $"{System.IO.File.ReadAllText(Path.Combine(path, File)).TrimEnd()}\n{more}");
        }

        if (user is { } owner && !staysRoot)
        {
            foreach (var entry in Directory.EnumerateFiles(path).Append(path))
            {
                FileOwner.Give(entry, owner);
            }
        }

        if (isThere && more.Length > 0)
        {
            output.WriteLine($"{path}: {string.Join("; ", changes.Append("a port for sensors"))}. Stop mosquitto and start it again");
        }
        else if (isThere && changes.Count > 0)
        {
            output.WriteLine(
                $"{RightsPath}: {string.Join("; ", changes)}. "
                    + $"Before new agents start, have mosquitto read it with kill -HUP $(cat {Path.Combine(path, "mosquitto.pid")})"
            );
        }
        else if (!isThere && staysRoot)
        {
            output.WriteLine(
                $"mosquitto will run as root, because its own user cannot reach {Path.GetFullPath(path)}; a folder such as /srv/fleet avoids that"
            );
        }
    }

    /// <summary>The ports on which the broker listens; empty if the configuration names none.</summary>
    public IReadOnlyList<int> Ports() => [.. Settings().Select(PortOf).OfType<int>()];

    /// <summary>The words of each line of the configuration.</summary>
    public IReadOnlyList<string[]> Settings() =>
        System.IO.File.Exists(Path.Combine(path, File))
            ?
            [
                .. System
                    .IO.File.ReadLines(Path.Combine(path, File))
                    .Select(static line => line.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries))
                    .Where(static words => words.Length > 0),
            ]
            : [];

    /// <summary>True if other users may enter all parent folders.</summary>
    private static bool IsOpenTo(string folder)
    {
        for (var above = Directory.GetParent(Path.GetFullPath(folder)); above is not null; above = above.Parent)
        {
            if (!OperatingSystem.IsWindows() && !above.UnixFileMode.HasFlag(UnixFileMode.OtherExecute))
            {
                return false;
            }
        }

        return true;
    }

    private void Put(string name, string text) =>
        IdentityFolder.Put(
            Path.Combine(path, name),
            text.ReplaceLineEndings("\n").TrimEnd('\n'),
            UnixFileMode.UserRead | UnixFileMode.UserWrite,
            overwrite: true
        );

    private string Configuration(bool staysRoot) =>
        $"""
            # Start it in this folder: mosquitto -c {File}
            listener {Port}{InterfaceOf(broker)}
            cafile ca.pem
            certfile broker.pem
            keyfile broker.key
            pid_file mosquitto.pid

            # A certificate's common name is its user; acl says what each may do.
            require_certificate true
            use_identity_as_username true
            allow_anonymous false
            acl_file acl

            # Models travel in chunks of 256 KiB, which wait here for slow gateways.
            max_packet_size 1048576
            max_queued_messages 1000000
            max_queued_bytes 268435456
            max_inflight_messages 64

            # Readings with QoS 0 wait for an absent agent too.
            upgrade_outgoing_qos true

            # Sessions and retained messages survive a restart.
            persistence true
            persistence_location ./
            autosave_interval 30
            persistent_client_expiration 1d
            {(staysRoot ? "\n# Its own user cannot reach this folder.\nuser root" : string.Empty)}
            """;
}
