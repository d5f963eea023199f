using System.IO.Enumeration;
using System.Text.Json.Serialization;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Configuration;

/// <summary>
/// The restrictions that the owner of a gateway sets. Names are patterns with <c>*</c>. A missing key allows everything, except for
/// <see cref="LeastRows"/>. An unknown key is rejected.
/// </summary>
internal sealed record AgentPolicy
{
    /// <summary>Programs that roles may run, such as <c>trainer</c>.</summary>
    public IReadOnlyList<string>? Programs { get; init; }

    /// <summary>Jobs that may run.</summary>
    public IReadOnlyList<string>? Jobs { get; init; }

    /// <summary>Controllers that may give work to the agent.</summary>
    public IReadOnlyList<string>? Controllers { get; init; }

    /// <summary>Operators whose configuration and requests are accepted, if <see cref="RequireSigned"/> is set.</summary>
    public IReadOnlyList<string>? Operators { get; init; }

    /// <summary>
    /// <c>true</c> accepts work and configuration only if they are signed. Needs <see cref="Controllers"/>, <see cref="Operators"/> and
    /// <c>broker.caFile</c>.
    /// </summary>
    public bool RequireSigned { get; init; }

    /// <summary>Upper limits on the agent's resources, which its configuration cannot raise.</summary>
    public AgentLimits Most { get; init; } = new();

    /// <summary>Keys of the configuration that operators may set through the broker, such as <c>labels.*</c>.</summary>
    public IReadOnlyList<string>? ConfigKeys { get; init; }

    /// <summary><c>false</c> refuses the command <c>history</c>, which sends a watched device's windows through the broker.</summary>
    public bool? History { get; init; }

    /// <summary>The fewest rows that a message for a job may rest on. Smaller datasets, classes and categories are withheld.</summary>
    public int LeastRows { get; init; } = RowFloor.Usual.Rows;

    /// <summary>The rules for which senders count as controllers and operators.</summary>
    [JsonIgnore]
    public SenderRules Senders =>
        new()
        {
            Controllers = Controllers,
            Operators = Operators,
            RequireSigned = RequireSigned,
        };

    /// <summary>Reads the policy of a whole fleet, which must list controllers and operators by their full names.</summary>
    /// <exception cref="TopologyException">The file is missing or is not a valid fleet policy.</exception>
    public static AgentPolicy ReadOfFleet(string path)
    {
        var policy = Read(path);
        if (policy.Controllers is not { Count: > 0 })
        {
            throw new TopologyException($"{path} lists no controllers; add them: \"controllers\": [\"boss\"]");
        }

        return policy.Controllers.Concat(policy.Operators ?? []).FirstOrDefault(name => !SafeName.IsSafe(name)) is { } odd
            ? throw new TopologyException(
                $"{path}: '{odd}' is not the name of a controller or operator; write each name in full. "
                    + "Only the policy of a single gateway can have patterns."
            )
            : policy;
    }

    /// <summary>Reads a policy.</summary>
    /// <exception cref="TopologyException">
    /// The file is missing or is not a valid policy. An agent does not start without its configured policy.
    /// </exception>
    public static AgentPolicy Read(string path)
    {
        var problems = new SpecProblems();
        return PolicyReader.Read(path, problems)
            ?? throw new TopologyException(
                $"{path} is not a valid policy: {string.Join("; ", problems.All.Select(SettingsItem.TextOf))}. "
                    + "docs/reference/configuration.md lists its keys."
            );
    }

    /// <summary>Checks that a policy that requires signatures has a certificate authority to verify them.</summary>
    /// <exception cref="TopologyException">Signatures are required, but there is no CA file.</exception>
    public void RequireAuthority(string? caFile)
    {
        if (RequireSigned && caFile is null)
        {
            throw new TopologyException(
                "to check signatures, 'requireSigned' in the policy needs the file of the fleet's authority: set broker.caFile, or --ca-file for a controller"
            );
        }
    }

    /// <summary>True if <paramref name="name"/> matches a pattern, or if <paramref name="patterns"/> is null.</summary>
    public static bool Allows(IReadOnlyList<string>? patterns, string name) =>
        patterns is null || patterns.Any(pattern => FileSystemName.MatchesSimpleExpression(pattern, name, ignoreCase: false));
}
