using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Reflection;
using System.Reflection.Emit;

namespace FlameEdge.Tests.Layering;

/// <summary>
/// The types that a compiled type names: in its signatures and in the code of its methods. Constants are copied by the compiler, so they
/// are not seen.
/// </summary>
internal static class TypeUses
{
    private const BindingFlags Own =
        BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly;

    private static readonly ConcurrentDictionary<Type, HashSet<Type>> s_known = new();
    private static readonly Dictionary<short, OpCode> s_codes = typeof(OpCodes)
        .GetFields()
        .Select(field => (OpCode)field.GetValue(null)!)
        .ToDictionary(code => code.Value);

    /// <summary>Top-level types of our assemblies; those that are nested in <paramref name="type"/> count as part of it.</summary>
    public static IReadOnlySet<Type> Of(Type type) => s_known.GetOrAdd(type, Find);

    private static HashSet<Type> Find(Type type)
    {
        var found = new HashSet<Type>();
        Add(type, found);
        return found
            .Where(other => other.Assembly.FullName?.StartsWith("FlameEdge", StringComparison.Ordinal) == true && other != type)
            .ToHashSet();
    }

    private static void Add(Type type, HashSet<Type> found)
    {
        IEnumerable<Type?> named = [type.BaseType, .. type.GetInterfaces(), .. type.GetFields(Own).Select(field => field.FieldType)];
        foreach (var other in named)
        {
            Note(other, found);
        }

        foreach (var method in type.GetMethods(Own).Cast<MethodBase>().Concat(type.GetConstructors(Own)))
        {
            Note((method as MethodInfo)?.ReturnType, found);
            foreach (var parameter in method.GetParameters())
            {
                Note(parameter.ParameterType, found);
            }

            if (method.GetMethodBody() is { } body)
            {
                AddCode(method, body, found);
            }
        }

        foreach (var nested in type.GetNestedTypes(Own))
        {
            Add(nested, found);
        }
    }

    private static void AddCode(MethodBase method, MethodBody body, HashSet<Type> found)
    {
        foreach (var local in body.LocalVariables)
        {
            Note(local.LocalType, found);
        }

        var typeArguments = method.DeclaringType!.IsGenericType ? method.DeclaringType.GetGenericArguments() : null;
        var methodArguments = method.IsGenericMethod ? method.GetGenericArguments() : null;
        ReadOnlySpan<byte> code = body.GetILAsByteArray();
        while (!code.IsEmpty)
        {
            var opCode = s_codes[code[0] == 0xFE ? BinaryPrimitives.ReadInt16BigEndian(code) : code[0]];
            code = code[opCode.Size..];
            if (
                opCode.OperandType is OperandType.InlineField or OperandType.InlineMethod or OperandType.InlineTok or OperandType.InlineType
            )
            {
                var member = method.Module.ResolveMember(BinaryPrimitives.ReadInt32LittleEndian(code), typeArguments, methodArguments);
                Note(member as Type ?? member?.DeclaringType, found);
                foreach (var argument in member is MethodInfo { IsGenericMethod: true } called ? called.GetGenericArguments() : [])
                {
                    Note(argument, found);
                }
            }

            code = code[SizeOf(opCode.OperandType, code)..];
        }
    }

    private static int SizeOf(OperandType operand, ReadOnlySpan<byte> code) =>
        operand switch
        {
            OperandType.InlineNone => 0,
            OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => 1,
            OperandType.InlineVar => 2,
            OperandType.InlineI8 or OperandType.InlineR => 8,
            OperandType.InlineSwitch => 4 + (4 * BinaryPrimitives.ReadInt32LittleEndian(code)),
            _ => 4,
        };

    private static void Note(Type? type, HashSet<Type> found)
    {
        while (type is { HasElementType: true })
        {
            type = type.GetElementType();
        }

        if (type is null or { IsGenericParameter: true } or { IsFunctionPointer: true })
        {
            return;
        }

        foreach (var argument in type.GetGenericArguments())
        {
            Note(argument, found);
        }

        while (type.DeclaringType is { } outer)
        {
            type = outer;
        }

        found.Add(type.IsGenericType ? type.GetGenericTypeDefinition() : type);
    }
}
