using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.State;
using FlameEdge.Topology.Reading;
using FlameEdge.Waiting;

namespace FlameEdge.Telemetry;

/// <summary>The classes that people and neighbours have added to a dataset. They follow those of its settings. Thread-safe.</summary>
internal sealed class AddedClasses
{
    /// <summary>The collection of added classes, by dataset. Each document is also a file beside the database.</summary>
    public const string Collection = "live_classes";

    private const int MaxCount = 8;

    // At this length, all added names fit an alarm message, even if JSON escapes each character.
    private const int LongestName = 40;

    // 'None' is Home Assistant's word for no value.
    private static readonly string[] s_reserved = ["usual", "unusual", "None"];
    private readonly IStateStore _state;
    private readonly string _dataset;
    private readonly AsyncLock _gate = new();
    private volatile string[] _names;

    private AddedClasses(IStateStore state, string dataset, string[] names)
    {
        _state = state;
        _dataset = dataset;
        _names = names;
    }

    /// <summary>The number of added classes. It never falls.</summary>
    public int Count => _names.Length;

    /// <summary>Loads the classes that earlier runs have added.</summary>
    /// <exception cref="Diagnostics.StateException">The state cannot be read.</exception>
    public static async Task<AddedClasses> LoadAsync(IStateStore state, string dataset, CancellationToken cancellationToken) =>
        new(state, dataset, Read(await state.ReadAsync(Collection, dataset, cancellationToken)));

    /// <summary>The classes of the settings, and after them the added ones. A dataset without classes has no added ones.</summary>
    public IReadOnlyList<string> After(IReadOnlyList<string> named) =>
        named.Count == 0 || Count == 0 ? named : [.. named, .. _names.Except(named.Select(ComposedText.Of), StringComparer.Ordinal)];

    /// <summary>Why a class cannot be added to those of the settings; null if it can.</summary>
    public string? Problem(string name, IReadOnlyList<string> named)
    {
        if (named.Count == 0)
        {
            return "the dataset has no 'classes', so none can be added; give it the healthy one first: \"classes\": [\"ok\"]";
        }

        if (!IsName(name))
        {
            return $"{ReceivedText.Quote(name)} cannot be a class; write 1 to {LongestName} characters without quotes, "
                + $"begin with a letter or a digit, and use none of {string.Join(", ", s_reserved)}";
        }

        return After(named).Count - named.Count < MaxCount
            ? null
            : $"the dataset has {MaxCount} added classes already; write some of them into its 'classes' to make room";
    }

    /// <summary>Adds a class unless the dataset has it; durable on completion. Returns why it is refused, or null.</summary>
    /// <exception cref="Diagnostics.StateException">The state cannot be written.</exception>
    public async Task<string?> AddAsync(string name, IReadOnlyList<string> named, CancellationToken cancellationToken)
    {
        name = ComposedText.Of(name);
        using var held = await _gate.EnterAsync(cancellationToken);
        if (After(named).Select(ComposedText.Of).Contains(name))
        {
            return null;
        }

        if (Problem(name, named) is { } why)
        {
            return why;
        }

        string[] names = [.. _names, name];
        var json = JsonSerializer.SerializeToUtf8Bytes(names, AddedClassesJson.Default.StringArray);
        await _state.CommitAsync([new(Collection, _dataset, json, IsManifest: true)], cancellationToken);
        _names = names;
        return null;
    }

    // A name must also work as a one-word answer. Invisible characters would make two classes look alike.
    private static bool IsName(string? name) =>
        name is { Length: > 0 and <= LongestName }
        && char.IsLetterOrDigit(name, 0)
        && !char.IsWhiteSpace(name[^1])
        && !name.Any(static letter =>
            letter == '"'
            || char.GetUnicodeCategory(letter)
                is UnicodeCategory.Control
                    or UnicodeCategory.Format
                    or UnicodeCategory.LineSeparator
                    or UnicodeCategory.ParagraphSeparator
        )
        && !s_reserved.Contains(name, StringComparer.OrdinalIgnoreCase);

    // A damaged document must not stop the agent. The rows stay, and count again when their class is added again.
    private static string[] Read(byte[]? json)
    {
        try
        {
            return json is null ? [] : [.. (JsonSerializer.Deserialize(json, AddedClassesJson.Default.StringArray) ?? []).Where(IsName)];
        }
        catch (JsonException)
        {
            return [];
        }
    }
}

/// <summary>JSON of added classes, source-generated.</summary>
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(string[]))]
internal sealed partial class AddedClassesJson : JsonSerializerContext;
