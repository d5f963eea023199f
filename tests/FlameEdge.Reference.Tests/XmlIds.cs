using System.Reflection;

namespace FlameEdge.Reference.Tests;

/// <summary>Names of types and members as the compiler writes them in XML documentation.</summary>
internal static class XmlIds
{
    /// <summary>A type without its <c>T:</c>.</summary>
    // No open parameter comes here.
    public static string Of(Type type) => (type.IsGenericType ? type.GetGenericTypeDefinition() : type).FullName!.Replace('+', '.');

    /// <summary>A member with its letter.</summary>
    public static string Of(MemberInfo member)
    {
        var owner = Of(member.DeclaringType!); // A member stands in a type.
        return member switch
        {
            PropertyInfo property => $"P:{owner}.{property.Name}{Parameters(property.GetIndexParameters())}",
            EventInfo => $"E:{owner}.{member.Name}",
            FieldInfo => $"F:{owner}.{member.Name}",
            ConstructorInfo constructor => $"M:{owner}.#ctor{Parameters(constructor.GetParameters())}",
            MethodInfo method =>
                $"M:{owner}.{method.Name}{(method.IsGenericMethod ? $"``{method.GetGenericArguments().Length}" : string.Empty)}"
                    + $"{Parameters(method.GetParameters())}"
                    + $"{(method.Name is "op_Implicit" or "op_Explicit" ? $"~{Reference(method.ReturnType)}" : string.Empty)}",
            _ => throw new ArgumentException($"{member} has no documentation", nameof(member)),
        };
    }

    private static string Parameters(ParameterInfo[] parameters) =>
        parameters.Length == 0 ? string.Empty : $"({string.Join(',', parameters.Select(parameter => Reference(parameter.ParameterType)))})";

    private static string Reference(Type type)
    {
        if (type.IsByRef || type.IsArray || type.IsPointer)
        {
            return Reference(type.GetElementType()!)
                + (
                    type.IsByRef ? "@"
                    : type.IsPointer ? "*"
                    : "[]"
                ); // All three have one.
        }

        if (type.IsGenericParameter)
        {
            return (type.DeclaringMethod is null ? "`" : "``") + type.GenericParameterPosition;
        }

        var name = Of(type);
        return type.IsGenericType ? $"{name.Split('`')[0]}{{{string.Join(',', type.GetGenericArguments().Select(Reference))}}}" : name;
    }
}
