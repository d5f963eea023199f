using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace FlameEdge.Reference.Tests.Released;

/// <summary>What a compiled program can rely on in a type, as one fact a line.</summary>
/// <remarks>Default values are left out, because the compiler copies them into the caller.</remarks>
internal static class BinarySurface
{
    // These lines are duties of derived types. They may go, but no new one may come.
    private const string Duty = "must implement ";

    private const BindingFlags Declared =
        BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly;

    /// <summary>The facts of one type, sorted.</summary>
    public static string[] Of(Type type) =>
        [
            .. TypeFacts(type)
                .Concat(type.GetFields(Declared).Where(IsVisible).Select(FieldFact))
                .Concat(type.GetMembers(Declared).OfType<MethodBase>().SelectMany(MethodFacts))
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>The differences that break a program which was compiled against <paramref name="released"/>.</summary>
    public static IEnumerable<string> Breaks(IReadOnlyCollection<string> released, IReadOnlyCollection<string> current)
    {
        var lost = released.Except(current, StringComparer.Ordinal).Where(fact => !IsDuty(fact));
        var newDuties = current.Except(released, StringComparer.Ordinal).Where(IsDuty);
        return lost.Select(fact => $"lost '{fact}'").Concat(newDuties.Select(fact => $"derived types now {fact}"));
    }

    private static bool IsDuty(string fact) => fact.StartsWith(Duty, StringComparison.Ordinal);

    private static IEnumerable<string> TypeFacts(Type type)
    {
        if (type.IsEnum)
        {
            yield return $"is an enum of {Name(type.GetEnumUnderlyingType())}";
            yield break;
        }

        yield return type switch
        {
            { IsInterface: true } => "is an interface",
            { IsByRefLike: true } => "is a ref struct",
            { IsValueType: true } => "is a struct",
            _ => "is a class",
        };
        if (type is { IsClass: true, IsSealed: false })
        {
            yield return "is not sealed";
        }

        if (type is { IsClass: true, IsAbstract: false })
        {
            yield return "is not abstract";
        }

        for (var parent = type.BaseType; parent is not null && parent != typeof(object); parent = parent.BaseType)
        {
            yield return $"derives from {Name(parent)}";
        }

        foreach (var contract in type.GetInterfaces().Where(contract => contract.IsVisible))
        {
            yield return $"implements {Name(contract)}";
            if (type.IsInterface)
            {
                yield return Duty + Name(contract);
            }
        }
    }

    private static string FieldFact(FieldInfo field) =>
        field.IsLiteral
            ? string.Create(CultureInfo.InvariantCulture, $"const {field.Name} : {Name(field.FieldType)} = {field.GetRawConstantValue()}")
                .ReplaceLineEndings("\\n")
            : $"{Modifiers(field.IsPublic, field.IsStatic)}{(field.IsInitOnly ? "readonly " : "")}{field.Name} : {Name(field.FieldType)}";

    // Properties and events appear as their accessors, which is how programs call them.
    private static IEnumerable<string> MethodFacts(MethodBase method)
    {
        // A call names the first declaration of a virtual method, so overrides may come and go.
        var isOverride = method is MethodInfo info && info.GetBaseDefinition().DeclaringType != info.DeclaringType;
        if (isOverride || !IsVisible(method))
        {
            yield break;
        }

        var signature = Modifiers(method.IsPublic, method.IsStatic) + Signature(method);
        yield return signature;
        if (method.IsVirtual && !method.IsFinal && IsOpen(method))
        {
            yield return "virtual " + signature;
        }

        if (method.IsAbstract)
        {
            yield return Duty + signature;
        }
    }

    private static string Signature(MethodBase method)
    {
        var parameters = string.Join(", ", method.GetParameters().Select(parameter => $"{Name(parameter.ParameterType)} {parameter.Name}"));
        if (method is not MethodInfo info)
        {
            return $"new({parameters})";
        }

        var isInit = info.ReturnParameter.GetRequiredCustomModifiers().Contains(typeof(IsExternalInit));
        return $"{info.Name}{TypeArguments(info.GetGenericArguments())}({parameters}) : {(isInit ? "init" : Name(info.ReturnType))}";
    }

    private static string Modifiers(bool isPublic, bool isStatic) => (isPublic ? "" : "protected ") + (isStatic ? "static " : "");

    private static bool IsVisible(FieldInfo field) =>
        !field.IsSpecialName && (field.IsPublic || (IsOpen(field) && (field.IsFamily || field.IsFamilyOrAssembly)));

    private static bool IsVisible(MethodBase method) =>
        method.IsPublic || (IsOpen(method) && (method.IsFamily || method.IsFamilyOrAssembly));

    private static bool IsOpen(MemberInfo member) => member.DeclaringType is { IsSealed: false };

    // Types of .NET go without their namespace, which shortens the lists.
    private static string Name(Type type)
    {
        if (type.GetElementType() is { } element)
        {
            return Name(element) + type.Name[element.Name.Length..];
        }

        if (type.IsGenericParameter)
        {
            return type.Name;
        }

        var definition = type.IsGenericType ? type.GetGenericTypeDefinition() : type;
        var name = definition.ToString().Split('[')[0];
        var isOfDotNet = name.StartsWith("System.", StringComparison.Ordinal);
        return (isOfDotNet ? name[(name.LastIndexOf('.') + 1)..] : name) + TypeArguments(type.GetGenericArguments());
    }

    private static string TypeArguments(Type[] types) => types.Length == 0 ? "" : $"<{string.Join(", ", types.Select(Name))}>";
}
