using System.Collections.Frozen;
using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace FlameEdge.FromCode;

/// <summary>
/// The columns of a record type: its public properties and fields that hold one value. <see cref="JsonPropertyNameAttribute"/> renames a
/// column, and <see cref="JsonIgnoreAttribute"/> leaves it out.
/// </summary>
internal static class RecordColumns<[DynamicallyAccessedMembers(RecordRows.Members)] T>
{
    private static readonly (string Name, Type Type, Func<object, object?> Read)[] s_members = [.. Members()];

    /// <summary>The name of each column, and the method that reads it from a record.</summary>
    public static (string Name, Func<object, object?> Read)[] All { get; } =
    [.. s_members.Where(static member => IsOneValue(member.Type)).Select(static member => (member.Name, member.Read))];

    /// <summary>The index in <see cref="All"/> for each name.</summary>
    public static FrozenDictionary<string, int> Places { get; } =
        All.Index().ToFrozenDictionary(static column => column.Item.Name, static column => column.Index, StringComparer.Ordinal);

    /// <summary>The members that hold lists or other objects, such as a relation to another table.</summary>
    public static IReadOnlyList<string> LeftOut { get; } =
    [.. s_members.Where(static member => !IsOneValue(member.Type)).Select(static member => member.Name)];

    /// <summary>The columns that are enums.</summary>
    public static IEnumerable<string> Enums =>
        s_members
            .Where(static member => (Nullable.GetUnderlyingType(member.Type) ?? member.Type).IsEnum)
            .Select(static member => member.Name);

    /// <summary>The declared type of a member; null if there is no such member.</summary>
    public static Type? TypeOf(string name) => Array.Find(s_members, member => member.Name == name).Type;

    // A derived type's member hides one of the same name, and is listed first.
    private static IEnumerable<(string Name, Type Type, Func<object, object?> Read)> Members()
    {
        const BindingFlags Public = BindingFlags.Public | BindingFlags.Instance;
        var properties = typeof(T)
            .GetProperties(Public)
            .Where(static property => property.GetMethod is { IsPublic: true } && property.GetIndexParameters().Length == 0)
            .Where(static property => !IsIgnored(property))
            .Select(static property => (Name: NameOf(property), property.PropertyType, ReaderOf(property)));
        var fields = typeof(T)
            .GetFields(Public)
            .Where(static field => !IsIgnored(field))
            .Select(static field => (Name: NameOf(field), field.FieldType, (Func<object, object?>)field.GetValue));
        return properties.Concat(fields).DistinctBy(static member => member.Name, StringComparer.Ordinal);
    }

    private static Func<object, object?> ReaderOf(PropertyInfo property) =>
        row => property.GetValue(row, BindingFlags.DoNotWrapExceptions, binder: null, index: null, culture: null);

    private static string NameOf(MemberInfo member) => member.GetCustomAttribute<JsonPropertyNameAttribute>()?.Name ?? member.Name;

    private static bool IsIgnored(MemberInfo member) =>
        member.GetCustomAttribute<JsonIgnoreAttribute>() is { Condition: JsonIgnoreCondition.Always };

    // A member of type object, or a struct of the program's own, is judged by its value.
    private static bool IsOneValue(Type type) =>
        type is { IsValueType: true, IsByRefLike: false }
        || type == typeof(string)
        || type == typeof(object)
        || type == typeof(JsonNode)
        || type == typeof(JsonValue);
}
