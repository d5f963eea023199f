using System.Security.Cryptography;
using FlameEdge.Diagnostics;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Cli.Watching;

/// <summary>Chooses the name of a new gateway's agent. Many small computers have the same host name.</summary>
internal static class GatewayName
{
    // Room for a dash and a number.
    private const int LongestStem = SafeName.MaxLength - 6;

    /// <summary>The host name. A container gets a new one at each update, so there it is a random name.</summary>
    public static string OfThisMachine() =>
        Environment.GetEnvironmentVariable("FLAMEEDGE_CONTAINER") is [_, ..]
            ? $"flame-edge-{RandomNumberGenerator.GetHexString(4, lowercase: true)}"
            : Environment.MachineName;

    /// <summary>
    /// Returns the name that the user gave, or else the host name. A number is appended if an agent already has that host name.
    /// </summary>
    /// <param name="given">The value of <c>--name</c>.</param>
    /// <param name="machine">The host name.</param>
    /// <param name="fleet">The agents at the broker, each with whether it is connected.</param>
    /// <exception cref="TopologyException">An agent with the given name is running.</exception>
    public static string Choose(string? given, string machine, IReadOnlyDictionary<string, bool> fleet)
    {
        if (given is not null)
        {
            return fleet.GetValueOrDefault(given)
                ? throw new TopologyException($"--name {given}: an agent with this name runs already; choose another name, or stop it")
                : given;
        }

        var name = SafeName.From(machine) ?? "gateway";
        var stem = name[..Math.Min(name.Length, LongestStem)].TrimEnd('-');
        return Enumerable.Range(2, fleet.Count).Select(number => $"{stem}-{number}").Prepend(name).First(one => !fleet.ContainsKey(one));
    }
}
