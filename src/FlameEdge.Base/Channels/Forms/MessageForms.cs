using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace FlameEdge.Channels.Forms;

/// <summary>The forms of a program's message types. Each is built when it is first needed. Thread-safe.</summary>
/// <param name="own">The program's generated JSON code, for the types of fields that <see cref="FieldJson"/> lacks.</param>
internal sealed class MessageForms(IReadOnlyList<IJsonTypeInfoResolver> own)
{
    private const string Guarded = "A trimmed or native program has reflection switched off, so this code is removed.";

    private readonly ConcurrentDictionary<Type, MessageForm> _forms = new();
    private JsonSerializerOptions? _options;

    /// <summary>These forms, with more types of fields.</summary>
    public MessageForms With(IJsonTypeInfoResolver more) => new([.. own, more]);

    /// <exception cref="NotSupportedException">The type cannot be a message.</exception>
    public MessageForm Of<[DynamicallyAccessedMembers(MessageForm.Members)] T>() =>
        _forms.TryGetValue(typeof(T), out var form) ? form : _forms.GetOrAdd(typeof(T), new MessageForm(typeof(T), _options ??= Options()));

    [UnconditionalSuppressMessage("Trimming", "IL2026", Justification = Guarded)]
    [UnconditionalSuppressMessage("AOT", "IL3050", Justification = Guarded)]
    private static DefaultJsonTypeInfoResolver? ByReflection() => JsonSerializer.IsReflectionEnabledByDefault ? new() : null;

    private JsonSerializerOptions Options()
    {
        var options = new JsonSerializerOptions
        {
            TypeInfoResolver = JsonTypeInfoResolver
                .Combine([FieldJson.Default, .. own, ByReflection()])
                .WithAddedModifier(MessageRules.ApplyToNested),
            PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
            NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
            IncludeFields = true,
            RespectNullableAnnotations = true,
            RespectRequiredConstructorParameters = true,
        };
        options.MakeReadOnly();
        return options;
    }
}
