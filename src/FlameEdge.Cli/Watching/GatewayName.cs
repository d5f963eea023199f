using System.Security.Cryptography;
using System.Text;
using FlameEdge.Client.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Watching;

/// <summary>The name of a gateway's agent.</summary>
/// <param name="IsChosen">True if <c>watch</c> has chosen the name, and so may replace it.</param>
internal sealed record GatewayName(string Text, bool IsChosen)
{
    private const int Digits = 4;
    private const int LongestStem = SafeName.MaxLength - Digits - 1;

    /// <summary>The host name. A container gets a new one at each update, so there it is a fixed word.</summary>
    public static string Machine =>
        Environment.GetEnvironmentVariable("FLAMEEDGE_CONTAINER") is [_, ..] ? "flame-edge" : Environment.MachineName;

    /// <summary>The name for a first start: the given one, or the host name with random digits, because many computers share one.</summary>
    /// <param name="given">The value of <c>--name</c>.</param>
    public static GatewayName First(string? given, string machine, MqttOptions mqtt) =>
        given is not null ? new(given, IsChosen: false)
        : IsLogin(mqtt) ? new(SafeName.From(machine) ?? "gateway", IsChosen: false)
        : Draw(machine);

    /// <summary>The host name with new random digits.</summary>
    public static GatewayName Draw(string machine)
    {
        var name = SafeName.From(machine) ?? "gateway";
        var stem = name[..Math.Min(name.Length, LongestStem)].TrimEnd('-');
        return new($"{stem}-{RandomNumberGenerator.GetHexString(Digits, lowercase: true)}", IsChosen: true);
    }

    /// <summary>The name in a folder's settings. It is a person's name if a person has changed it, or if it is the login.</summary>
    public static GatewayName Stored(string name, WatchFolder folder, SmallFiles files, MqttOptions mqtt) =>
        new(name, !IsLogin(mqtt) && files.Read(folder.ChosenNameFile) is { } chosen && Encoding.UTF8.GetString(chosen) == name);

    /// <summary>Checks the value of <c>--name</c> at a first start.</summary>
    /// <exception cref="TopologyException">An agent with this name is running.</exception>
    public static async Task RequireFreeAsync(string given, OperatorSession session, CancellationToken cancellationToken)
    {
        if ((await FleetReading.ReadAsync(session, cancellationToken)).Any(agent => agent.IsUp && agent.Birth.Agent == given))
        {
            throw new TopologyException($"--name {given}: an agent with this name runs already; choose another name, or stop it");
        }
    }

    // With a password but no user, the broker knows the gateway by its name.
    private static bool IsLogin(MqttOptions mqtt) => mqtt is { User: null, PasswordFile: not null };
}
