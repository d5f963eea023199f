using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace FlameEdge.Channels.Forms;

/// <summary>The rules that keep a type from losing values on its way. They hold for a message and for each type within it.</summary>
internal static class MessageRules
{
    /// <summary>The reason for refusing a type for which <see cref="HasPrivateFields"/> holds, and of which nothing travels.</summary>
    public const string NothingTravels =
        "it keeps its values in private fields, and computed properties do not travel. Give it properties with a public init";

    /// <summary>The reason for refusing a type with a member that stores a value, but has no way in.</summary>
    public static string CannotSet(string member) =>
        $"a receiver cannot set {member}. Give it a public init or a constructor's parameter, or add [JsonIgnore]";

    /// <summary>True for a property whose getter is written by hand.</summary>
    public static bool IsComputed(MemberInfo? member) =>
        member is PropertyInfo { GetMethod: { } getter } && !getter.IsDefined(typeof(CompilerGeneratedAttribute));

    /// <summary>True if the type or a base has private fields, other than those of automatic properties.</summary>
    [UnconditionalSuppressMessage("Trimming", "IL2070", Justification = "Fields that a native build hides only weaken this check.")]
    public static bool HasPrivateFields(Type type) =>
        Array.Exists(type.GetFields(BindingFlags.NonPublic | BindingFlags.Instance), static field =>
            !field.Name.EndsWith("k__BackingField", StringComparison.Ordinal)
        ) || (type.BaseType is { } parent && HasPrivateFields(parent));

    /// <summary>Makes the serializer follow the rules for a type within a message. This works with generated code too.</summary>
    /// <exception cref="NotSupportedException">The type would lose values.</exception>
    public static void ApplyToNested(JsonTypeInfo json)
    {
        var type = json.Type;
        if (json.Kind == JsonTypeInfoKind.Enumerable && type.Name is "Stack`1" or "ConcurrentStack`1" or "ImmutableStack`1")
        {
            throw Unfit(type, "it would arrive in reverse order. Use an array or a list");
        }

        if (json.Kind != JsonTypeInfoKind.Object || Nullable.GetUnderlyingType(type) is not null)
        {
            return;
        }

        // The serializer lists an ignored member without a getter.
        JsonPropertyInfo[] members = [.. json.Properties.Where(static one => one is { Get: not null, IsExtensionData: false })];
        var travelling = members.Count(member => Apply(json, member));

        // A native build may hide the private fields of a nested type, so its computed properties count as a sign of them.
        if (travelling == 0 && !type.IsAbstract && (members is not [] || HasPrivateFields(type)))
        {
            throw Unfit(type, NothingTravels);
        }

        var own = json.OnSerializing;
        json.OnSerializing = value =>
        {
            RequireExact(value, type);
            own?.Invoke(value);
        };
    }

    // Returns true if the member travels.
    private static bool Apply(JsonTypeInfo json, JsonPropertyInfo member)
    {
        if (member is { Set: null, AssociatedParameter: null })
        {
            var declared = member.AttributeProvider as MemberInfo;
            if (!IsComputed(declared))
            {
                throw Unfit(json.Type, CannotSet(declared?.Name ?? member.Name));
            }

            json.Properties.Remove(member);
            return false;
        }

        member.IsRequired = !member.IsGetNullable && member.AssociatedParameter is not { HasDefaultValue: true };
        if (member.IsRequired)
        {
            // An attribute may omit a default value, and the receiver would then miss it.
            member.ShouldSerialize = null;
        }

        return true;
    }

    private static void RequireExact(object value, Type type)
    {
        if (value.GetType() != type)
        {
            throw new JsonException($"a {value.GetType().Name} would lose fields as a {type.Name}, so declare it with its own type");
        }
    }

    private static NotSupportedException Unfit(Type type, string why) => new($"{type.Name.Split('`')[0]} cannot be in a message: {why}");
}
