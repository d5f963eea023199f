using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace FlameEdge.Reference.Tests;

/// <summary>Declarations as they are written in C#, with what may be null.</summary>
internal static class ApiSignature
{
    private static readonly NullabilityInfoContext s_nullability = new();

    private static readonly Dictionary<string, string> s_operators = new(StringComparer.Ordinal)
    {
        ["op_Addition"] = "+",
        ["op_Subtraction"] = "-",
        ["op_Multiply"] = "*",
        ["op_Division"] = "/",
        ["op_UnaryNegation"] = "-",
        ["op_RightShift"] = ">>",
        ["op_LessThan"] = "<",
        ["op_GreaterThan"] = ">",
        ["op_LessThanOrEqual"] = "<=",
        ["op_GreaterThanOrEqual"] = ">=",
        ["op_Equality"] = "==",
        ["op_Inequality"] = "!=",
    };

    /// <summary>True for what is public, or seen by heirs.</summary>
    public static bool IsSeen(MethodBase? method) =>
        method is not null && (method.IsPublic || method.IsFamily || method.IsFamilyOrAssembly);

    /// <summary>A type's head.</summary>
    public static string Of(Type type)
    {
        var isRecord =
            type.GetMethod("<Clone>$") is not null
            || (type.IsValueType && type.GetMethod("PrintMembers", BindingFlags.NonPublic | BindingFlags.Instance) is not null);
        var kind =
            type.IsEnum ? "enum"
            : type.IsInterface ? "interface"
            : type.IsValueType
                ? $"{(type.IsDefined(typeof(IsReadOnlyAttribute)) ? "readonly " : string.Empty)}{(isRecord ? "record " : string.Empty)}struct"
            : $"{(type.IsAbstract && type.IsSealed ? "static " : type.IsAbstract ? "abstract " : type.IsSealed ? "sealed " : string.Empty)}"
                + $"{(isRecord ? "record" : "class")}";
        var parents = new[] { type.BaseType }
            .Concat(type.GetInterfaces().Except(type.BaseType?.GetInterfaces() ?? []))
            .OfType<Type>()
            .Where(parent =>
                !type.IsEnum
                && parent != typeof(object)
                && parent != typeof(ValueType)
                && parent.IsVisible
                && !parent.Name.StartsWith("IEquatable", StringComparison.Ordinal)
            )
            .Select(parent => CSharpName.Of(parent))
            .ToList();
        return $"public {kind} {CSharpName.Of(type)}{(parents.Count > 0 ? $" : {string.Join(", ", parents)}" : string.Empty)}";
    }

    /// <summary>A member.</summary>
    /// <param name="member">The member.</param>
    /// <param name="usual">An object of its type as it is made, for the defaults of its properties; null where there is none.</param>
    public static string Of(MemberInfo member, object? usual) =>
        member switch
        {
            FieldInfo { DeclaringType.IsEnum: true } => $"{member.Name},",
            FieldInfo field => $"{Access(member, field.IsPublic)}"
                + $"{(field.IsLiteral ? "const " : field.IsStatic ? "static readonly " : field.IsInitOnly ? "readonly " : string.Empty)}"
                + $"{CSharpName.Of(field.FieldType, s_nullability.Create(field), field)} {field.Name}"
                + $"{(field.IsLiteral ? $" = {Value(field.GetRawConstantValue())}" : string.Empty)};",
            PropertyInfo property when Of(property) is var text => text
                + (usual is null || text.Contains(" required ", StringComparison.Ordinal) ? string.Empty : DefaultOf(property, usual)),
            EventInfo happening =>
            // An event has a type, and a way to add to it.
            $"{Access(member, happening.AddMethod!.IsPublic)}event {CSharpName.Of(happening.EventHandlerType!)} {happening.Name};",
            ConstructorInfo constructor =>
            // It makes something.
            $"{Access(member, constructor.IsPublic)}{constructor.DeclaringType!.Name.Split('`')[0]}({Parameters(constructor)});",
            MethodInfo method => $"{Access(member, method.IsPublic)}{Modifiers(method)}{Of(method, NameOf(method))};",
            _ => throw new ArgumentException($"{member} cannot be written", nameof(member)),
        };

    /// <summary>A method's result, name and parameters.</summary>
    public static string Of(MethodInfo method, string name) =>
        (
            method.Name is "op_Implicit" or "op_Explicit"
                ? string.Empty
                : CSharpName.Of(method.ReturnType, s_nullability.Create(method.ReturnParameter), method.ReturnParameter) + " "
        )
        + name
        + $"{(method.IsGenericMethod ? $"<{string.Join(", ", method.GetGenericArguments().Select(type => type.Name))}>" : string.Empty)}("
        + $"{Parameters(method)})";

    private static string Of(PropertyInfo property)
    {
        var seen = new[] { property.GetMethod, property.SetMethod }.OfType<MethodInfo>().Where(IsSeen).ToList();
        var isRequired = property.CustomAttributes.Any(attribute => attribute.AttributeType.Name == "RequiredMemberAttribute")
            ? "required "
            : string.Empty;
        var name = property.GetIndexParameters().Length > 0 ? $"this[{Parameters(property.GetIndexParameters())}]" : property.Name;
        var set = IsSeen(property.SetMethod)
            ? property.SetMethod!.ReturnParameter.GetRequiredCustomModifiers().Contains(typeof(IsExternalInit))
                ? " init;"
                : " set;"
            : string.Empty; // Seen, so it is there.
        return $"{Access(property, seen.Exists(method => method.IsPublic))}{Modifiers(seen[0])}{isRequired}"
            + $"{CSharpName.Of(property.PropertyType, s_nullability.Create(property), property)} {name} {{"
            + $"{(IsSeen(property.GetMethod) ? " get;" : string.Empty)}{set} }}";
    }

    /// <summary>What a settable property has from the start, where that is something and can be written in a few words.</summary>
    private static string DefaultOf(PropertyInfo property, object usual)
    {
        var value =
            property is { SetMethod.IsPublic: true, GetMethod: { IsPublic: true, IsStatic: false } }
            && property.GetIndexParameters().Length == 0
                ? property.GetValue(usual)
                : null;

        // Random names are no defaults.
        return !Equals(value, value is null ? null : property.GetValue(usual.GetType().GetConstructor([])!.Invoke(null)))
            ? string.Empty
            : value switch // It was made in this way.
            {
                TimeSpan time when time != TimeSpan.Zero => string.Create(
                    CultureInfo.InvariantCulture,
                    $" = TimeSpan.FromSeconds({time.TotalSeconds});"
                ),
                Uri address => $" = new(\"{address.OriginalString}\");",
                string { Length: > 0 } or true or Enum or ((int or long or float or double) and not (0 or 0L or 0f or 0d)) =>
                    $" = {Value(value)};",
                _ => string.Empty,
            };
    }

    private static string Access(MemberInfo member, bool isPublic) =>
        member.DeclaringType!.IsInterface ? string.Empty
        : isPublic ? "public "
        : "protected "; // A member stands in a type.

    private static string Modifiers(MethodInfo method) =>
        method.DeclaringType!.IsInterface
            ? method.IsStatic
                ? "static "
                : string.Empty // A method stands in a type.
            : method.IsStatic
                ? "static "
                : method.GetBaseDefinition() != method
                    ? "override "
                    : method.IsAbstract
                        ? "abstract "
                        : method is { IsVirtual: true, IsFinal: false }
                            ? "virtual "
                            : string.Empty;

    private static string NameOf(MethodInfo method) =>
        method.Name switch
        {
            "op_Implicit" => $"implicit operator {CSharpName.Of(method.ReturnType)}",
            "op_Explicit" => $"explicit operator {CSharpName.Of(method.ReturnType)}",
            var name => s_operators.TryGetValue(name, out var sign) ? $"operator {sign}" : name,
        };

    private static string Parameters(MethodBase method) =>
        (method.IsDefined(typeof(ExtensionAttribute)) ? "this " : string.Empty) + Parameters(method.GetParameters());

    private static string Parameters(ParameterInfo[] parameters) =>
        string.Join(
            ", ",
            parameters.Select(parameter =>
            {
                var way = !parameter.ParameterType.IsByRef
                    ? parameter.IsDefined(typeof(ParamArrayAttribute)) || parameter.IsDefined(typeof(ParamCollectionAttribute))
                        ? "params "
                        : string.Empty
                    : parameter.IsOut
                        ? "out "
                        : parameter.IsIn
                            ? "in "
                            : "ref ";
                return $"{way}{CSharpName.Of(parameter.ParameterType, s_nullability.Create(parameter), parameter)} {parameter.Name}"
                    + (
                        !parameter.HasDefaultValue ? string.Empty
                        : parameter is { DefaultValue: null, ParameterType.IsValueType: false } ? " = null"
                        : $" = {Value(parameter.DefaultValue)}"
                    );
            })
        );

    private static string Value(object? value) =>
        value switch
        {
            null => "default",
            string text => $"\"{text}\"",
            bool flag => flag ? "true" : "false",
            Enum word => $"{word.GetType().Name}.{word}",
            IFormattable number => number.ToString(null, CultureInfo.InvariantCulture),
            _ => value.ToString()!, // Constants have texts.
        };
}
