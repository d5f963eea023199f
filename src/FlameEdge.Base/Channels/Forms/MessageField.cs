using System.Collections;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using FlameEdge.Diagnostics;

namespace FlameEdge.Channels.Forms;

/// <summary>One public property or field of a message's type, as a JSON value.</summary>
internal sealed class MessageField
{
    private readonly MemberInfo _member;
    private readonly NullabilityInfo _nullability;
    private readonly Type _valueType;

    // Null for an enum, which travels as its name.
    private readonly JsonTypeInfo? _json;

    /// <exception cref="NotSupportedException">This build has no JSON code for the member's type.</exception>
    public MessageField(MemberInfo member, JsonSerializerOptions options)
    {
        var context = new NullabilityInfoContext();
        _member = member;
        _nullability = member is PropertyInfo property ? context.Create(property) : context.Create((FieldInfo)member);
        var type = member is PropertyInfo typed ? typed.PropertyType : ((FieldInfo)member).FieldType;
        _valueType = Nullable.GetUnderlyingType(type) ?? type;
        Key = member.GetCustomAttribute<JsonPropertyNameAttribute>()?.Name ?? JsonNamingPolicy.CamelCase.ConvertName(member.Name);
        if (!_valueType.IsEnum && !options.TryGetTypeInfo(type, out _json))
        {
            throw new NotSupportedException(
                $"{member.DeclaringType?.Name}.{Name} has the type {type.Name}, which needs generated JSON code in this build. "
                    + "List the message's type in a JsonSerializerContext, and give that to RoleCatalog.AddMessageTypes"
            );
        }
    }

    /// <summary>The name in C#.</summary>
    public string Name => _member.Name;

    /// <summary>The name in JSON.</summary>
    public string Key { get; }

    /// <summary>True if the type is declared with a question mark, so that a message may lack the field.</summary>
    public bool IsOptional => _nullability.ReadState == NullabilityState.Nullable;

    /// <exception cref="PayloadException">The receiver would drop the value.</exception>
    public void Write(Utf8JsonWriter writer, object message)
    {
        var value = Checked(_member is PropertyInfo property ? property.GetValue(message) : ((FieldInfo)_member).GetValue(message));
        writer.WritePropertyName(Key);
        if (_json is null)
        {
            writer.WriteStringValue(value is null ? null : NameOf(value) ?? throw NoValue());
            return;
        }

        try
        {
            JsonSerializer.Serialize(writer, value, _json);
        }
        catch (JsonException error)
        {
            throw new PayloadException($"'{Key}' cannot be written: {error.Message.TrimEnd('.')}");
        }
    }

    /// <exception cref="PayloadException">The value does not fit. It may be confidential, so the error omits it.</exception>
    public object? Read(JsonElement value)
    {
        if (value.ValueKind == JsonValueKind.Null)
        {
            return Checked(null);
        }

        try
        {
            return _json is null ? ReadEnum(value.GetString()) : Checked(value.Deserialize(_json));
        }
        catch (Exception error) when (error is not (PayloadException or OutOfMemoryException))
        {
            // The constructor of a nested type may throw any exception.
            throw NoValue();
        }
    }

    public void Set(object message, object? value)
    {
        if (_member is PropertyInfo property)
        {
            property.SetValue(message, value);
        }
        else
        {
            ((FieldInfo)_member).SetValue(message, value);
        }
    }

    // An enum prints a value without a name as a number.
    private static string? NameOf(object value) => value.ToString() is [not ('-' or (>= '0' and <= '9')), ..] name ? name : null;

    private object ReadEnum(string? name) =>
        Enum.TryParse(_valueType, name, out var value) && NameOf(value) == name ? value : throw NoValue();

    private object? Checked(object? value)
    {
        if (value is null && _nullability.ReadState == NullabilityState.NotNull)
        {
            throw new PayloadException($"'{Key}' is null");
        }

        var item = _nullability.ElementType ?? _nullability.GenericTypeArguments.LastOrDefault();
        var items = value is IDictionary map ? map.Values : value as IEnumerable;
        return item is { ReadState: NullabilityState.NotNull, Type.IsValueType: false } && items?.Cast<object?>().Contains(null) == true
            ? throw new PayloadException($"'{Key}' contains null")
            : value;
    }

    private PayloadException NoValue() => new($"'{Key}' is no valid {_valueType.Name.Split('`')[0]}");
}
