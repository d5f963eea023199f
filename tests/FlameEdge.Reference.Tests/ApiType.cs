using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text;

namespace FlameEdge.Reference.Tests;

/// <summary>A public type as C#, with the summaries of its members as comments.</summary>
internal static class ApiType
{
    private const BindingFlags Declared =
        BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly;

    // What the compiler adds to every record.
    private static readonly string[] s_ofRecords =
    [
        "Equals",
        "GetHashCode",
        "ToString",
        "Deconstruct",
        "PrintMembers",
        "<Clone>$",
        "op_Equality",
        "op_Inequality",
        "EqualityContract",
    ];
    private static readonly XmlDocs s_docs = new(static id => $"`{id[2..].Split('(')[0].Split('.')[^1].Split('`')[0]}`");

    /// <summary>What a type is.</summary>
    public static string Summary(Type type) => s_docs.Summary(type);

    /// <summary>Its declaration with all public members, and those for heirs.</summary>
    public static string Write(Type type)
    {
        if (typeof(Delegate).IsAssignableFrom(type))
        {
            return $"public delegate {ApiSignature.Of(type.GetMethod("Invoke")!, type.Name)};"; // Every delegate has it.
        }

        var text = new StringBuilder(ApiSignature.Of(type)).Append("\n{");
        var isFirst = true;
        var usual = UsualOf(type);
        foreach (var member in MembersOf(type))
        {
            text.Append(isFirst ? "\n" : "\n\n");
            isFirst = false;
            if (SummaryOf(member) is { Length: > 0 } summary && summary != Summary(type))
            {
                text.Append($"    // {summary.Replace("`", string.Empty, StringComparison.Ordinal)}\n");
            }

            text.Append($"    {ApiSignature.Of(member, usual)}");
        }

        return text.Append("\n}").ToString();
    }

    /// <summary>Settings as they are made; null for a type that is none.</summary>
    private static object? UsualOf(Type type) =>
        !type.IsAbstract
        && !type.ContainsGenericParameters
        && Array.Exists(type.GetProperties(), static property => property.SetMethod?.IsPublic == true)
            ? type.GetConstructor([])?.Invoke(null)
            : null;

    private static IEnumerable<MemberInfo> MembersOf(Type type) =>
        type.IsEnum
            ? type.GetFields(BindingFlags.Public | BindingFlags.Static)
            : type.GetMembers(Declared)
                .Where(member => IsSeen(member) && !s_ofRecords.Contains(member.Name))
                .OrderBy(member =>
                    member switch
                    {
                        FieldInfo => 0,
                        ConstructorInfo => 1,
                        PropertyInfo => 2,
                        EventInfo => 3,
                        _ => 4,
                    }
                )
                .ThenBy(member => member.MetadataToken);

    private static bool IsSeen(MemberInfo member) =>
        member switch
        {
            FieldInfo field => field.IsPublic || field.IsFamily || field.IsFamilyOrAssembly,
            PropertyInfo property => ApiSignature.IsSeen(property.GetMethod) || ApiSignature.IsSeen(property.SetMethod),
            EventInfo happening => ApiSignature.IsSeen(happening.AddMethod),
            ConstructorInfo constructor => !constructor.IsStatic
                && ApiSignature.IsSeen(constructor)
                && !(constructor.GetParameters() is [var only] && only.ParameterType == constructor.DeclaringType),
            MethodInfo method => ApiSignature.IsSeen(method)
                && (!method.IsSpecialName || method.Name.StartsWith("op_", StringComparison.Ordinal))
                && !method.IsDefined(typeof(CompilerGeneratedAttribute)),
            _ => false,
        };

    /// <summary>Its own summary, else that of the interface or class that it fulfils.</summary>
    private static string SummaryOf(MemberInfo member)
    {
        if (s_docs.Summary(member) is { Length: > 0 } own)
        {
            return own;
        }

        var type = member.DeclaringType!; // A member stands in a type.
        return (type.BaseType is { } parent ? type.GetInterfaces().Prepend(parent) : type.GetInterfaces())
            // An assembly has a name; ours are called FlameEdge and flame-edge.
            .Where(other => other.Assembly.GetName().Name!.Contains("lame", StringComparison.Ordinal))
            .SelectMany(other => other.GetMember(member.Name, member.MemberType, Declared))
            .Where(other => Count(other) == Count(member))
            .Select(s_docs.Summary)
            .FirstOrDefault(summary => summary.Length > 0)
            ?? string.Empty;

        static int Count(MemberInfo member) => member is MethodBase method ? method.GetParameters().Length : 0;
    }
}
