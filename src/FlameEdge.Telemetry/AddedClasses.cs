using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using FlameEdge.Files;
using FlameEdge.JobFile.Reading;
using FlameEdge.State;
using FlameEdge.Topology;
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
    private int _version;

    private AddedClasses(IStateStore state, string dataset, string[] names)
    {
        _state = state;
        _dataset = dataset;
        _names = names;
    }

    /// <summary>Grows with each class that is added, renamed or removed.</summary>
    public int Version => Volatile.Read(ref _version);

    /// <summary>The renamed and removed classes.</summary>
    public ClassChanges Changes { get; private set; } = ClassChanges.None;

    /// <summary>Held while the dataset's answers are changed or passed on, because the monitor and a live site both do that.</summary>
    public AsyncLock Answers { get; } = new();

    /// <summary>Loads the classes that earlier runs have added.</summary>
    /// <exception cref="Diagnostics.StateException">The state cannot be read.</exception>
    public static async Task<AddedClasses> LoadAsync(IStateStore state, string dataset, CancellationToken cancellationToken) =>
        new(
            state,
            dataset,
            [.. Read(await state.ReadAsync(Collection, dataset, cancellationToken), AddedClassesJson.Default.StringArray).Where(IsName)]
        )
        {
            Changes = new(
                Read(await state.ReadAsync(Collection, ChangesKeyOf(dataset), cancellationToken), AddedClassesJson.Default.ClassChangeArray)
            ),
        };

    /// <summary>The classes of the settings, and after them the added ones. A dataset without classes has no added ones.</summary>
    public IReadOnlyList<string> After(IReadOnlyList<string> named) =>
        named.Count == 0 || _names.Length == 0
            ? named
            : [.. named, .. _names.Except(named.Select(ComposedText.Of), StringComparer.Ordinal)];

    /// <summary>Why a class cannot be added to those of the settings; null if it can.</summary>
    public string? Problem(string name, IReadOnlyList<string> named)
    {
        if (named.Count == 0)
        {
            return "the dataset has no 'classes', so none can be added; give it the healthy one first: \"classes\": [\"ok\"]";
        }

        if (ProblemOfName(name) is { } why)
        {
            return why;
        }

        return After(named).Count - named.Count < MaxCount
            ? null
            : $"the dataset has {MaxCount} added classes already; write some of them into its 'classes' to make room";
    }

    /// <summary>Why a text cannot be the name of an added class; null if it can.</summary>
    public static string? ProblemOfName(string name) =>
        IsName(name)
            ? null
            : $"{ReceivedText.Quote(name)} cannot be a class; write 1 to {LongestName} characters without quotes, "
                + $"begin with a letter or a digit, and use none of {string.Join(", ", s_reserved)}";

    /// <summary>Another class whose name differs only in letter case or by one letter; null for none.</summary>
    public static string? Alike(string name, IEnumerable<string> classes) =>
        classes.FirstOrDefault(known =>
            known != name && (known.Equals(name, StringComparison.OrdinalIgnoreCase) || NearestName.IsOneEdit(name, known))
        );

    /// <summary>Adds a class durably, unless it exists or people have renamed or removed it. Returns why it is refused, or null.</summary>
    /// <exception cref="Diagnostics.StateException">The state cannot be written.</exception>
    public async Task<string?> AddAsync(string name, IReadOnlyList<string> named, CancellationToken cancellationToken)
    {
        name = ComposedText.Of(name);
        using var held = await _gate.EnterAsync(cancellationToken);
        if (After(named).Select(ComposedText.Of).Contains(name) || Changes.NameOf(name, named) != name)
        {
            return null;
        }

        if (Problem(name, named) is { } why)
        {
            return why;
        }

        await SaveAsync([.. _names, name], Changes, cancellationToken);
        return null;
    }

    /// <summary>Records a change, and applies it to the added classes; durable on completion.</summary>
    /// <exception cref="Diagnostics.StateException">The state cannot be written.</exception>
    public async Task ChangeAsync(ClassChange change, IReadOnlyList<string> named, CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        var changes = Changes.With(change);
        var names = _names.Select(name => name == change.From ? changes.OutcomeOf(change, named) : name).Where(IsName).OfType<string>();
        await SaveAsync([.. names.Distinct(StringComparer.Ordinal)], changes, cancellationToken);
    }

    // A dataset's name has no dot.
    private static string ChangesKeyOf(string dataset) => $"{dataset}.changes";

    private async Task SaveAsync(string[] names, ClassChanges changes, CancellationToken cancellationToken)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(names, AddedClassesJson.Default.StringArray);
        List<StateChange> documents = [new(Collection, _dataset, json, IsManifest: true)];
        if (changes != Changes)
        {
            var list = JsonSerializer.SerializeToUtf8Bytes([.. changes.All], AddedClassesJson.Default.ClassChangeArray);
            documents.Add(new(Collection, ChangesKeyOf(_dataset), list, IsManifest: true));
        }

        await _state.CommitAsync(documents, cancellationToken);
        Changes = changes;
        _names = names;
        Interlocked.Increment(ref _version);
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
    private static T[] Read<T>(byte[]? json, JsonTypeInfo<T[]> type) => [.. (type.TryRead(json) ?? []).OfType<T>()];
}

/// <summary>JSON of added classes, source-generated.</summary>
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(ClassChange[]))]
[JsonSerializable(typeof(string[]))]
internal sealed partial class AddedClassesJson : JsonSerializerContext;
