using System.Buffers;
using System.Collections;
using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Diagnostics;

namespace FlameEdge.Channels.Forms;

/// <summary>
/// Writes and reads one type of message as a JSON object. The serializer cannot do this in a native build without generated code.
/// </summary>
internal sealed class MessageForm
{
    public const int MaximumBytes = 1024 * 1024;

    /// <summary>What a native build must keep of a message's type.</summary>
    public const DynamicallyAccessedMemberTypes Members =
        DynamicallyAccessedMemberTypes.PublicProperties
        | DynamicallyAccessedMemberTypes.PublicFields
        | DynamicallyAccessedMemberTypes.NonPublicFields
        | DynamicallyAccessedMemberTypes.PublicConstructors
        | DynamicallyAccessedMemberTypes.NonPublicConstructors;

    private const BindingFlags Public = BindingFlags.Public | BindingFlags.Instance;

    [DynamicallyAccessedMembers(Members)]
    private readonly Type _type;

    // Null for a struct that declares none.
    private readonly ConstructorInfo? _constructor;
    private readonly ParameterInfo[] _parameters;

    // Each field with the place of its parameter, or with -1 if it is set afterwards.
    private readonly List<(MessageField Field, int Place)> _fields = [];

    /// <exception cref="NotSupportedException">The type cannot be a message.</exception>
    public MessageForm([DynamicallyAccessedMembers(Members)] Type type, JsonSerializerOptions options)
    {
        _type = type;
        var isOfDotNet = $"{type.Namespace}.".StartsWith("System.", StringComparison.Ordinal);
        if (isOfDotNet || type.IsAbstract || type.IsGenericType || type.IsEnum || type.IsAssignableTo(typeof(IEnumerable)))
        {
            throw Unfit("it is no plain record, class or struct of your program. Declare a record that holds the value");
        }

        MemberInfo[] members =
        [
            .. type.GetProperties(Public).Where(static one => one.GetMethod is { IsPublic: true } && one.GetIndexParameters() is []),
            .. type.GetFields(Public),
        ];
        _constructor = type.GetConstructors()
            .Where(one => Array.TrueForAll(one.GetParameters(), parameter => Array.Exists(members, member => Fills(parameter, member))))
            .MaxBy(static one => one.GetParameters().Length);
        if (_constructor is null && !type.IsValueType)
        {
            throw Unfit("it has no public constructor whose parameters all match its properties. Add one");
        }

        _parameters = _constructor?.GetParameters() ?? [];
        foreach (var member in members.DistinctBy(static member => member.Name, StringComparer.Ordinal))
        {
            var place = Array.FindIndex(_parameters, parameter => Fills(parameter, member));
            if (Travels(member, hasParameter: place >= 0))
            {
                _fields.Add((new(member, options), place));
            }
        }

        if (_fields is [] && MessageRules.HasPrivateFields(type))
        {
            throw Unfit(MessageRules.NothingTravels);
        }
    }

    /// <summary>The type's name in a message's head. It has no namespace, so each program may declare the type itself.</summary>
    public string Name => _type.Name;

    /// <exception cref="ArgumentException">The message is too large, or its receiver would drop it.</exception>
    public ReadOnlyMemory<byte> Write(object message)
    {
        if (message.GetType() != _type)
        {
            throw new ArgumentException(
                $"A {message.GetType().Name} would lose fields as a {Name}. Send it as its own type",
                nameof(message)
            );
        }

        var buffer = new ArrayBufferWriter<byte>();
        try
        {
            using var writer = new Utf8JsonWriter(buffer);
            writer.WriteStartObject();
            _fields.ForEach(one => one.Field.Write(writer, message));
            writer.WriteEndObject();
        }
        catch (PayloadException error)
        {
            throw new ArgumentException($"This {Name} does not fit its type: {error.Message}. Correct the value", nameof(message), error);
        }

        return buffer.WrittenCount <= MaximumBytes
            ? buffer.WrittenMemory
            : throw new ArgumentException(
                $"This {Name} has {buffer.WrittenCount} bytes as JSON, and the limit is {MaximumBytes}. Send it in parts",
                nameof(message)
            );
    }

    /// <summary>Reads a message. It ignores unknown fields, which a newer sender may have.</summary>
    /// <exception cref="PayloadException">The bytes do not fit the type.</exception>
    public object Read(ReadOnlyMemory<byte> body)
    {
        using var document = Parse(body);
        if (document.RootElement.ValueKind != JsonValueKind.Object)
        {
            throw new PayloadException("it is no JSON object");
        }

        object?[] arguments = [.. _parameters.Select(static parameter => parameter.HasDefaultValue ? Type.Missing : null)];
        List<(MessageField Field, object? Value)> others = [];
        foreach (var (field, place) in _fields)
        {
            if (!document.RootElement.TryGetProperty(field.Key, out var value))
            {
                if (!field.IsOptional && !(place >= 0 && _parameters[place].HasDefaultValue))
                {
                    throw new PayloadException($"'{field.Key}' is missing");
                }
            }
            else if (place >= 0)
            {
                arguments[place] = field.Read(value);
            }
            else
            {
                others.Add((field, field.Read(value)));
            }
        }

        return Create(arguments, others);
    }

    private static bool Fills(ParameterInfo parameter, MemberInfo member) =>
        string.Equals(parameter.Name, member.Name, StringComparison.OrdinalIgnoreCase)
        && parameter.ParameterType == (member is PropertyInfo property ? property.PropertyType : ((FieldInfo)member).FieldType);

    // The check for repeated keys also decodes each key, and throws InvalidOperationException for one that is no valid text.
    private static JsonDocument Parse(ReadOnlyMemory<byte> body)
    {
        try
        {
            return JsonDocument.Parse(body, new() { AllowDuplicateProperties = false });
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            throw new PayloadException("it is no valid JSON");
        }
    }

    // A computed property stays behind. One that stores a value must arrive, or the receiver would see a wrong value.
    private bool Travels(MemberInfo member, bool hasParameter)
    {
        if (member.GetCustomAttribute<JsonIgnoreAttribute>() is { Condition: JsonIgnoreCondition.Always })
        {
            return false;
        }

        if (hasParameter || member is PropertyInfo { SetMethod.IsPublic: true } or FieldInfo { IsInitOnly: false })
        {
            return true;
        }

        return MessageRules.IsComputed(member) ? false : throw Unfit(MessageRules.CannotSet(member.Name));
    }

    private object Create(object?[] arguments, List<(MessageField Field, object? Value)> others)
    {
        try
        {
            var message = _constructor?.Invoke(arguments) ?? RuntimeHelpers.GetUninitializedObject(_type);
            others.ForEach(one => one.Field.Set(message, one.Value));
            return message;
        }
        catch (TargetInvocationException error)
        {
            throw new PayloadException($"the type rejects its values with {error.InnerException?.GetType().Name}");
        }
    }

    private NotSupportedException Unfit(string why) => new($"{Name} cannot be a message: {why}");
}
