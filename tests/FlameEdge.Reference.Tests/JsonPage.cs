using System.Collections;
using System.Globalization;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using FlameEdge.Rounds;

namespace FlameEdge.Reference.Tests;

/// <summary>
/// Writes the JSON fields of types as tables, with the summaries that stand in their code. A type within another gets a section of its own,
/// once.
/// </summary>
internal sealed class JsonPage(Markdown page)
{
    private static readonly JsonSerializerOptions s_options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
    };
    private static readonly XmlDocs s_docs = new(NameOf);
    private readonly Dictionary<Type, string> _headings = [];
    private readonly HashSet<Type> _written = [];

    /// <summary>Writes a type, and then the types within it.</summary>
    /// <param name="type">The type.</param>
    /// <param name="heading">Its heading, with which those of the types within it begin.</param>
    /// <param name="level">The heading's level.</param>
    /// <param name="usual">Settings as they are where a file says nothing; null for messages, which have no defaults.</param>
    public void Write(Type type, string heading, int level, object? usual = null)
    {
        if (!_written.Add(type))
        {
            return;
        }

        page.Heading(level, heading);
        page.Paragraph(s_docs.Summary(type));
        _headings[type] = heading;
        var fields = FieldsOf(type);
        foreach (var (within, name) in fields.SelectMany(field => OwnIn(field.PropertyType).Select(within => (within, field.Name))))
        {
            _headings.TryAdd(within, Within(heading) + name);
        }

        if (type == typeof(ConfusionMatrix))
        {
            WriteMatrix(heading, level);
            return;
        }

        page.Table(
            ["field", "value", "default", "meaning"],
            [
                .. fields.Select(field =>
                    (string[])
                        [
                            $"`{field.Name}`",
                            TypeOf(field.PropertyType),
                            usual is null ? string.Empty : DefaultOf(field.Get!(usual)),
                            MeaningOf(type, field),
                        ]
                ),
            ]
        ); // Settings can be read.
        foreach (
            var within in fields
                .SelectMany(field => OwnIn(field.PropertyType))
                .Distinct()
                .Where(within => _headings[within].StartsWith(Within(heading), StringComparison.Ordinal))
        )
        {
            Write(
                within,
                _headings[within],
                Math.Min(level + 1, 5),
                usual is null ? null : fields.Select(field => field.Get!(usual)).FirstOrDefault(held => held?.GetType() == within)
            ); // Settings can be read.
        }
    }

    /// <summary>A type with all types of ours within it.</summary>
    public static IEnumerable<Type> TypesIn(Type type) =>
        FieldsOf(type).SelectMany(field => OwnIn(field.PropertyType)).Except([type]).SelectMany(TypesIn).Prepend(type);

    /// <summary>What each word of an enumeration means.</summary>
    public void WriteWords(Type words) =>
        page.Table(
            ["word", "meaning"],
            [
                .. words
                    .GetFields(BindingFlags.Public | BindingFlags.Static)
                    .Select(field => (string[])[$"`{WordOf(field)}`", s_docs.Summary(field)]),
            ]
        );

    // Its converter writes it in a form of its own.
    private void WriteMatrix(string heading, int level)
    {
        var classes = $"{heading}: classes";
        page.Table(
            ["field", "value", "meaning"],
            [
                ["`classes`", $"list of [object]({Markdown.Anchor(classes)})", "Scores of each class, in the model's order."],
                [
                    "`counts`",
                    "list of lists",
                    "A list for each class: how many of its rows the model took for the first class, the second and so on. "
                        + "Missing above 256 classes, or if it does not fit.",
                ],
            ]
        );
        Write(typeof(ClassScore), classes, Math.Min(level + 1, 5));
    }

    // Keys of settings are written with dots.
    private static string Within(string heading) => char.IsAsciiLetterLower(heading[0]) ? $"{heading}." : $"{heading}: ";

    private static List<JsonPropertyInfo> FieldsOf(Type type) =>
        [.. s_options.GetTypeInfo(type).Properties.Where(field => !field.IsExtensionData && field.Get is not null)];

    private static string MeaningOf(Type type, JsonPropertyInfo field) =>
        s_docs.Summary((MemberInfo)field.AttributeProvider!) is { Length: > 0 } meaning // It comes from a property.
            ? meaning
            : throw new InvalidOperationException($"{type.FullName}: {field.Name} has no summary; write one, docs/reference is made of it");

    private static string NameOf(string id) =>
        id[0] == 'P' ? $"`{JsonNamingPolicy.CamelCase.ConvertName(id.Split('.')[^1])}`" : $"`{id.Split('.')[^1]}`";

    /// <summary>Types of ours in a value, which have fields of their own.</summary>
    private static IEnumerable<Type> OwnIn(Type type)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        return type.IsGenericType ? type.GetGenericArguments().SelectMany(OwnIn)
            // An assembly has a name.
            : type.Assembly.GetName().Name!.StartsWith("FlameEdge", StringComparison.Ordinal) && !type.IsEnum ? [type]
            : [];
    }

    private string TypeOf(Type type)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        if (type.IsEnum)
        {
            return Markdown.Words(type.GetFields(BindingFlags.Public | BindingFlags.Static).Select(WordOf));
        }

        if (_headings.TryGetValue(type, out var heading))
        {
            return $"[object]({Markdown.Anchor(heading)})";
        }

        return type.IsGenericType && type.GetGenericArguments() is [.., var item]
            ? typeof(IDictionary).IsAssignableFrom(type) || type.Name.Contains("Dictionary", StringComparison.Ordinal)
                ? $"{TypeOf(item)} by name"
                : $"list of {TypeOf(item)}"
            : type == typeof(string)
                ? "text"
                : type == typeof(bool)
                    ? "`true` or `false`"
                    : type == typeof(DateTimeOffset)
                        ? "time"
                        : type == typeof(double) || type == typeof(float)
                            ? "number"
                            : type.IsPrimitive
                                ? "whole number"
                                : "JSON";
    }

    private static string WordOf(FieldInfo field) => field.GetCustomAttribute<JsonStringEnumMemberNameAttribute>()?.Name ?? field.Name;

    private static string DefaultOf(object? value) =>
        value switch
        {
            null or "" => string.Empty,
            string text => $"`{text}`",
            bool flag => flag ? "`true`" : "`false`",
            IFormattable number => string.Create(CultureInfo.InvariantCulture, $"`{number}`"),
            IEnumerable items => Markdown.Words(items.Cast<object>().Select(item => item.ToString()!)), // Texts and numbers.
            _ => string.Empty,
        };
}
