using System.Reflection;
using System.Runtime.CompilerServices;

namespace FlameEdge.Reference.Tests;

/// <summary>Names of types as they are written in C#: <c>IReadOnlyList&lt;string?&gt;</c>, <c>(string Name, int Rows)</c>.</summary>
internal static class CSharpName
{
    private static readonly Dictionary<Type, string> s_keywords = new()
    {
        [typeof(void)] = "void",
        [typeof(object)] = "object",
        [typeof(string)] = "string",
        [typeof(bool)] = "bool",
        [typeof(char)] = "char",
        [typeof(byte)] = "byte",
        [typeof(sbyte)] = "sbyte",
        [typeof(short)] = "short",
        [typeof(ushort)] = "ushort",
        [typeof(int)] = "int",
        [typeof(uint)] = "uint",
        [typeof(long)] = "long",
        [typeof(ulong)] = "ulong",
        [typeof(float)] = "float",
        [typeof(double)] = "double",
        [typeof(decimal)] = "decimal",
        [typeof(nint)] = "nint",
        [typeof(nuint)] = "nuint",
    };

    /// <summary>The name.</summary>
    /// <param name="type">The type.</param>
    /// <param name="nullability">What of it may be null; null where that is of no matter.</param>
    /// <param name="place">Where it is used, for the names of a tuple's items.</param>
    public static string Of(Type type, NullabilityInfo? nullability = null, ICustomAttributeProvider? place = null) =>
        Of(
            type,
            nullability,
            new Queue<string?>(
                place?.GetCustomAttributes(typeof(TupleElementNamesAttribute), inherit: false)
                    is [TupleElementNamesAttribute { TransformNames: var names }]
                    ? names
                    : []
            )
        );

    private static string Of(Type type, NullabilityInfo? nullability, Queue<string?> names)
    {
        if (type.IsByRef)
        {
            return Of(type.GetElementType()!, nullability, names); // A reference is to something.
        }

        if (Nullable.GetUnderlyingType(type) is { } value)
        {
            return $"{Of(value, null, names)}?";
        }

        var mark = nullability is { ReadState: NullabilityState.Nullable } && !type.IsValueType ? "?" : string.Empty;
        if (type.IsArray)
        {
            // An array has a type of element.
            return $"{Of(type.GetElementType()!, nullability?.ElementType, names)}[{new string(',', type.GetArrayRank() - 1)}]{mark}";
        }

        if (s_keywords.TryGetValue(type, out var word))
        {
            return word + mark;
        }

        var arguments = type.GetGenericArguments();
        if (type.Name.StartsWith("ValueTuple`", StringComparison.Ordinal))
        {
            string?[] own = [.. arguments.Select(_ => names.TryDequeue(out var name) ? name : null)];
            var elements = arguments.Select(
                (item, at) => Of(item, At(nullability, at), names) + (own[at] is { } name ? $" {name}" : string.Empty)
            );
            return $"({string.Join(", ", elements)})";
        }

        // It stands in one.
        var outer = type is { IsNested: true, IsGenericParameter: false } ? $"{type.DeclaringType!.Name.Split('`')[0]}." : string.Empty;
        var inner =
            arguments.Length > 0
                ? $"<{string.Join(", ", arguments.Select((item, at) => Of(item, At(nullability, at), names)))}>"
                : string.Empty;
        return $"{outer}{type.Name.Split('`')[0]}{inner}{mark}";
    }

    private static NullabilityInfo? At(NullabilityInfo? nullability, int argument) =>
        nullability?.GenericTypeArguments.ElementAtOrDefault(argument);
}
