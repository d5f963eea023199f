using System.Reflection;
using System.Runtime.CompilerServices;

namespace FlameEdge.Reference.Tests;

/// <summary>The public types that a user's program may need, starting from those that guides and samples name.</summary>
internal static class NeededTypes
{
    private const BindingFlags Declared =
        BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly;

    /// <summary>Adds the types of their signatures, their heirs and their extension methods, until nothing is missing.</summary>
    /// <param name="named">The types to begin with.</param>
    /// <param name="all">The types from which to choose. A nested type counts as the type around it.</param>
    public static HashSet<Type> From(IEnumerable<Type> named, IReadOnlyCollection<Type> all)
    {
        var byBase = all.SelectMany(static type => Supplied(type).Select(other => (other, type)))
            .ToLookup(static pair => pair.other, static pair => pair.type);
        HashSet<Type> needed = [];
        var open = new Queue<Type>(named);
        while (open.TryDequeue(out var type))
        {
            if (all.Contains(type) && needed.Add(type))
            {
                foreach (var next in InSignatures(type).SelectMany(Parts).Concat(byBase[type]))
                {
                    open.Enqueue(next);
                }
            }
        }

        return needed;
    }

    // A program that needs one of these types may create this one, test for it, or call its extension methods.
    private static IEnumerable<Type> Supplied(Type type) =>
        Bases(type)
            .Concat(
                type.GetMethods()
                    .Where(static method => method.IsDefined(typeof(ExtensionAttribute)))
                    .Select(static method => method.GetParameters()[0].ParameterType)
                    .SelectMany(static target => target.IsGenericParameter ? target.GetGenericParameterConstraints() : [target])
            )
            .Select(static other => other.IsGenericType ? other.GetGenericTypeDefinition() : other);

    private static IEnumerable<Type> Bases(Type type) =>
        type.BaseType is { } parent ? [parent, .. type.GetInterfaces()] : type.GetInterfaces();

    private static IEnumerable<Type> InSignatures(Type type) => Bases(type).Concat(type.GetMembers(Declared).SelectMany(InSignature));

    // Properties and events appear here as their methods.
    private static IEnumerable<Type> InSignature(MemberInfo member) =>
        member switch
        {
            MethodBase method when ApiSignature.IsSeen(method) => method
                .GetParameters()
                .Select(static parameter => parameter.ParameterType)
                .Append((method as MethodInfo)?.ReturnType ?? typeof(void))
                .Concat(method.IsGenericMethod ? method.GetGenericArguments() : []),
            FieldInfo field when field.IsPublic || field.IsFamily || field.IsFamilyOrAssembly => [field.FieldType],
            Type nested when nested.IsNestedPublic || nested.IsNestedFamily => InSignatures(nested),
            _ => [],
        };

    private static IEnumerable<Type> Parts(Type type) =>
        type.GetElementType() is { } element ? Parts(element)
        : type.IsGenericParameter ? type.GetGenericParameterConstraints().Where(static constraint => !constraint.ContainsGenericParameters)
        : type.IsConstructedGenericType ? type.GenericTypeArguments.Append(type.GetGenericTypeDefinition()).SelectMany(Parts)
        : type.DeclaringType is { } outer ? Parts(outer)
        : [type];
}
