using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Securing;

/// <summary>Edits the text of policy files. Only the keys for the whole fleet change; the owner's other keys stay.</summary>
internal static class PolicyText
{
    private static readonly string[] s_ofFleet = ["controllers", "operators", "requireSigned"];
    private static readonly JsonSerializerOptions s_indented = new() { WriteIndented = true };

    /// <summary>Returns the text of the fleet's policy with these controllers and operators.</summary>
    /// <param name="present">The policy's present text; null for a new fleet.</param>
    /// <param name="controllers">The names that may assign work.</param>
    /// <param name="operators">The names that may submit jobs and configure agents.</param>
    /// <exception cref="TopologyException">The present text is not a valid policy.</exception>
    public static string With(string? present, IEnumerable<string> controllers, IEnumerable<string> operators)
    {
        var policy = present is null ? [] : Read(present);
        policy["controllers"] = List(controllers);
        policy["operators"] = List(operators);
        return policy.ToJsonString(s_indented);
    }

    /// <summary>Copies the keys for the whole fleet into a member's policy.</summary>
    /// <exception cref="TopologyException">One of the texts is not a valid policy.</exception>
    public static string Updated(string member, string fleet)
    {
        var policy = Read(member);
        var common = Read(fleet);
        foreach (var key in s_ofFleet.Where(common.ContainsKey))
        {
            policy[key] = common[key]?.DeepClone();
        }

        return policy.ToJsonString(s_indented);
    }

    private static JsonObject Read(string text)
    {
        try
        {
            return JsonNode.Parse(text, documentOptions: new() { AllowDuplicateProperties = false }) as JsonObject
                ?? throw new JsonException("it is not a mapping");
        }
        catch (Exception exception) when (exception is JsonException or ArgumentException)
        {
            throw new TopologyException($"a policy file of this fleet cannot be read: {exception.Message}", exception);
        }
    }

    private static JsonArray List(IEnumerable<string> names) => [.. names.Select(name => (JsonNode)name)];
}
