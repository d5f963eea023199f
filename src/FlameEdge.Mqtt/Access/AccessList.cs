using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;

namespace FlameEdge.Mqtt.Access;

/// <summary>The topics that each user may write and read at a broker. Everything else is forbidden.</summary>
/// <param name="Users">One entry per user, in the order of their names.</param>
public sealed record AccessList(IReadOnlyList<UserAccess> Users)
{
    /// <summary>The rights of a user; null if the user is not listed.</summary>
    public UserAccess? Find(string user) => Users.FirstOrDefault(entry => entry.User == user);

    /// <summary>Refuses filters that a broker would reject, or read as other filters.</summary>
    /// <param name="product">The name of the broker product.</param>
    /// <param name="problem">Returns the reason why this product cannot use a filter; null if it can.</param>
    /// <exception cref="TopologyException">There is such a filter.</exception>
    internal void RequireFilters(string product, Func<string, string?> problem)
    {
        foreach (var filter in Users.SelectMany(user => user.Write.Concat(user.Read)))
        {
            if ((Topology.TopicFilter.WildcardProblem(filter) ?? problem(filter)) is { } why)
            {
                throw new TopologyException($"'{filter}' cannot be a right on {product}: {why}. Write + in place of that level");
            }
        }
    }

    /// <summary>Reads the embedded broker's access file.</summary>
    /// <exception cref="StateException">The file cannot be read or is no access list.</exception>
    public static AccessList Read(string file)
    {
        try
        {
            return JsonKeys.Read(JsonFile.ReadStrict(file), AccessJson.Default.AccessList) ?? throw new JsonException("it is null");
        }
        catch (Exception exception) when (exception is JsonException or IOException or UnauthorizedAccessException)
        {
            throw new StateException(
                $"the rights file {file} cannot be read: {exception.Message.TrimEnd('.')}; "
                    + "write one with 'flame-edge topology acl --broker-type embedded'",
                exception
            );
        }
    }
}

/// <summary>JSON of access lists, generated ahead of time.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    WriteIndented = true
)]
[JsonSerializable(typeof(AccessList))]
internal sealed partial class AccessJson : JsonSerializerContext;
