using System.IO.Enumeration;
using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Agent.Configuration;

/// <summary>What the owner of a device allows. It can only restrict. Names are patterns with <c>*</c>. A key that is missing allows everything; an unknown key is refused.</summary>
internal sealed record AgentPolicy
{
    /// <summary>Programs that roles may run, such as <c>trainer</c>.</summary>
    public IReadOnlyList<string>? Programs { get; init; }

    /// <summary>Jobs that may run.</summary>
    public IReadOnlyList<string>? Jobs { get; init; }

    /// <summary>Controllers that may give work to the device.</summary>
    public IReadOnlyList<string>? Controllers { get; init; }

    /// <summary>Operators whose configuration and requests count, if <see cref="RequireSigned"/> is set.</summary>
    public IReadOnlyList<string>? Operators { get; init; }

    /// <summary><c>true</c> accepts work and configuration only if they are signed. Needs <see cref="Controllers"/>, <see cref="Operators"/> and <c>broker.caFile</c>.</summary>
    public bool RequireSigned { get; init; }

    /// <summary>The most that the agent may use, whatever its configuration allows.</summary>
    public AgentLimits Most
    {
        get;
        init => field = value ?? new();
    } = new(); // The generated reader gives null where a file lacks the key.

    /// <summary>Keys of the configuration that operators may set through the broker, such as <c>labels.*</c>.</summary>
    public IReadOnlyList<string>? ConfigKeys { get; init; }

    /// <summary><c>false</c> refuses the command <c>history</c>, which sends a watched device's windows through the broker.</summary>
    public bool? History { get; init; }

    /// <summary>Who may be what.</summary>
    [JsonIgnore]
    public SenderRules Senders =>
        new()
        {
            Controllers = Controllers,
            Operators = Operators,
            RequireSigned = RequireSigned,
        };

    /// <summary>Reads the policy of a whole fleet: it lists controllers and operators by their full names.</summary>
    /// <exception cref="TopologyException">The file is missing or no such policy.</exception>
    public static AgentPolicy ReadOfFleet(string path)
    {
        var policy = Read(path);
        if (policy.Controllers is not { Count: > 0 })
        {
            throw new TopologyException($"{path} lists no controllers; add them: \"controllers\": [\"boss\"]");
        }

        return policy.Controllers.Concat(policy.Operators ?? []).FirstOrDefault(name => !SafeName.IsSafe(name)) is { } odd
            ? throw new TopologyException(
                $"{path}: '{odd}' is not the name of a controller or operator; write each name in full. Only the policy of a single device can have patterns."
            )
            : policy;
    }

    /// <summary>Reads a policy.</summary>
    /// <exception cref="TopologyException">The file is missing or no policy; an agent does not start without the one it was given.</exception>
    public static AgentPolicy Read(string path)
    {
        try
        {
            var text = JsonFile.ReadStrict(path);
            JsonKeys.RequireKnown(text, PolicyJson.Default.AgentPolicy);
            var policy = JsonKeys.Read(text, PolicyJson.Default.AgentPolicy) ?? throw new JsonException("the file holds only null.");
            return policy is { RequireSigned: true, Controllers: null } or { RequireSigned: true, Operators: null }
                ? throw new JsonException(
                    "'requireSigned' needs the names whose signatures are accepted: list 'controllers' and 'operators'."
                )
                : policy;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException)
        {
            throw new TopologyException(
                $"{path} is not a valid policy: {error.Message.ReplaceLineEndings(" ")} docs/reference/configuration.md lists its keys.",
                error
            );
        }
    }

    /// <summary>Refuses a policy that requires signatures where no authority is known to judge them by.</summary>
    /// <exception cref="TopologyException">It does.</exception>
    public void RequireAuthority(string? caFile)
    {
        if (RequireSigned && caFile is null)
        {
            throw new TopologyException(
                "to check signatures, 'requireSigned' in the policy needs the file of the fleet's authority: set broker.caFile, or --ca-file for a controller"
            );
        }
    }

    /// <summary>Whether a name is allowed.</summary>
    public static bool Allows(IReadOnlyList<string>? patterns, string name) =>
        patterns is null || patterns.Any(pattern => FileSystemName.MatchesSimpleExpression(pattern, name, ignoreCase: false));
}

/// <summary>JSON of policies, generated ahead of time. A key nobody knows is a mistake here: it would be a bound that is not kept.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    NumberHandling = JsonNumberHandling.AllowReadingFromString
)]
[JsonSerializable(typeof(AgentPolicy))]
internal sealed partial class PolicyJson : JsonSerializerContext;
