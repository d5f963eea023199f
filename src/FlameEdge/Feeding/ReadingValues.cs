using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Text.Json.Serialization;
using FlameEdge.FromCode;

namespace FlameEdge.Feeding;

/// <summary>Gives the values of a reading by name. Unlike a row, a record may also have lists of samples.</summary>
internal static class ReadingValues<[DynamicallyAccessedMembers(RecordRows.Members)] T>
{
    private static readonly (string Name, Func<object?, object?> Read)[] s_lists = RecordRows.IsRecord<T>() ? [.. Lists()] : [];

    /// <exception cref="ArgumentException">The reading is null, or has no named values.</exception>
    public static IReadOnlyDictionary<string, object?> Of(T reading)
    {
        if (s_lists.Length == 0 || reading is null)
        {
            return RecordRows.Of(reading);
        }

        var values = RecordColumns<T>.All.ToDictionary(
            static column => column.Name,
            column => column.Read(reading),
            StringComparer.Ordinal
        );
        foreach (var (name, read) in s_lists)
        {
            values[name] = read(reading);
        }

        return values;
    }

    /// <summary>The declared type of a value, without <see cref="Nullable{T}"/>. Null if the reading's type does not show it.</summary>
    public static Type? TypeOf(string name) =>
        typeof(T).IsAssignableTo(typeof(IEnumerable<KeyValuePair<string, double?>>)) ? typeof(double)
        : RecordRows.IsRecord<T>() && RecordColumns<T>.TypeOf(name) is { } type ? Nullable.GetUnderlyingType(type) ?? type
        : null;

    private static IEnumerable<(string Name, Func<object?, object?> Read)> Lists()
    {
        Type[] lists = [typeof(IEnumerable<double>), typeof(IEnumerable<float>), typeof(IEnumerable<int>), typeof(IEnumerable<short>)];
        var properties = typeof(T)
            .GetProperties()
            .Select(static one => ((MemberInfo)one, one.PropertyType, (Func<object?, object?>)one.GetValue));
        var fields = typeof(T).GetFields().Select(static one => ((MemberInfo)one, one.FieldType, (Func<object?, object?>)one.GetValue));
        foreach (var (member, type, read) in properties.Concat(fields))
        {
            var name = member.GetCustomAttribute<JsonPropertyNameAttribute>()?.Name ?? member.Name;
            if (Array.Exists(lists, type.IsAssignableTo) && RecordColumns<T>.LeftOut.Contains(name))
            {
                yield return (name, read);
            }
        }
    }
}
