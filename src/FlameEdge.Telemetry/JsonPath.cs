using System.Globalization;
using System.Text;
using System.Text.Json;
using FlameEdge.JobFile.Reading;

namespace FlameEdge.Telemetry;

/// <summary>Finds a field in a JSON message, such as <c>vibration.x</c>. Keys and names may hold dots themselves.</summary>
/// <remarks>
/// In a list, a level is an index (<c>current.0</c>) or an item's name (<c>values.Oven.Temp.v</c>, <c>values.id=7.v</c>). If several items
/// have the same name, the last one is used. The level <c>*</c> takes a sample from every item (<c>samples.*.x</c>), also in an object
/// with <see cref="NumberedKeys"/>.
/// </remarks>
internal sealed class JsonPath
{
    /// <summary>The level that stands for all items of a list.</summary>
    public const string Every = "*";

    private readonly byte[]? _ascii;
    private readonly bool _endsWithValue;
    private readonly bool _endsWithQuality;

    public JsonPath(string text)
    {
        Text = ComposedText.Of(text);
        var last = Text[(Text.LastIndexOf('.') + 1)..];
        _ascii = Ascii.IsValid(Text) ? Encoding.ASCII.GetBytes(Text) : null;
        _endsWithValue = JsonItem.IsValueKey(last);
        _endsWithQuality = QualityMarks.IsKey(last);
    }

    /// <summary>The path in its composed form.</summary>
    public string Text { get; }

    /// <summary>The value at this path; null if the message lacks the path.</summary>
    public JsonElement? Find(JsonElement root) => IsKeyOf(root, out var value) ? value : Below(root, 0, isItem: false)?.Element;

    /// <summary>The value and how it was found; null if the message lacks the path.</summary>
    /// <param name="root">The element at which the path begins.</param>
    /// <param name="isItem">True if the root is an item of a list.</param>
    public JsonHit? Locate(JsonElement root, bool isItem = false) =>
        IsKeyOf(root, out var value) ? Behind(root, value, Text.Length, isItem) : Below(root, 0, isItem);

    /// <summary>The value in an item, if the path begins with the given name of the item.</summary>
    public JsonHit? InItem(JsonElement item, string name) => InItem(item, name, 0);

    /// <summary>The value in an item, if the path begins with one of its names.</summary>
    public JsonHit? InNamed(JsonElement item) => InNamed(item, 0);

    /// <summary>The value in one item of a list of samples; null if the item lacks it.</summary>
    /// <param name="start">The list's <see cref="JsonHit.SamplePathStart"/>.</param>
    public JsonHit? InSample(JsonElement item, int start) =>
        item.ValueKind == JsonValueKind.Undefined ? null : Below(item, start, isItem: true)?.Unwrapped;

    // Most paths are one key. A top-level key with dots takes precedence over a path through several objects.
    private bool IsKeyOf(JsonElement root, out JsonElement value)
    {
        value = default;
        return _ascii is not null && root.ValueKind == JsonValueKind.Object && root.TryGetProperty(_ascii, out value);
    }

    private JsonHit? Below(JsonElement element, int at, bool isItem) =>
        element.ValueKind switch
        {
            _ when at > Text.Length => new JsonHit(element),
            JsonValueKind.Object => (_ascii is null ? InAnyForm(element, at, isItem) : InObject(element, at, isItem))
                ?? InValue(element, at)
                ?? InEvery(element, at),
            JsonValueKind.String when JsonItem.Opened(element) is { ValueKind: JsonValueKind.Array } list => ByPlace(list, at),
            JsonValueKind.Array => ByPlace(element, at) ?? ByName(element, at) ?? InEvery(element, at),
            _ => null,
        };

    private JsonHit? InObject(JsonElement holder, int at, bool isItem)
    {
        for (var end = at - 1; end < Text.Length; )
        {
            end = EndOfLevel(end + 1);
            if (holder.TryGetProperty(_ascii.AsSpan(at, end - at), out var inner) && Behind(holder, inner, end, isItem) is { } hit)
            {
                return hit;
            }
        }

        return null;
    }

    // In currents.0, the index belongs to the list in {"name":"currents","data":[4.1,4.0]}.
    private JsonHit? InValue(JsonElement holder, int at) =>
        at > 0
        && at < Text.Length
        && char.IsAsciiDigit(Text[at])
        && JsonItem.InnerOf(holder) is { ValueKind: not JsonValueKind.Object } inner
            ? Below(inner, at, isItem: false)?.Marked(holder)
            : null;

    // A key with accents may be written in another Unicode form than the path.
    private JsonHit? InAnyForm(JsonElement holder, int at, bool isItem)
    {
        JsonHit? found = null;
        foreach (var property in holder.EnumerateObject())
        {
            if (EndOfName(ComposedText.Of(property.Name), at) is { } end)
            {
                found = Behind(holder, property.Value, end, isItem) ?? found;
            }
        }

        return found;
    }

    private JsonHit? Behind(JsonElement holder, JsonElement inner, int end, bool isItem) =>
        end < Text.Length
            ? Below(inner, end + 1, isItem: false)
            : new JsonHit(inner, (isItem || _endsWithValue) && !_endsWithQuality ? QualityMarks.In(holder) : Quality.Good);

    private JsonHit? ByPlace(JsonElement list, int at)
    {
        var end = EndOfLevel(at);
        if (
            !int.TryParse(Text.AsSpan(at, end - at), NumberStyles.None, CultureInfo.InvariantCulture, out var place)
            || place >= list.GetArrayLength()
        )
        {
            return null;
        }

        var item = list[place];
        return Placed(Below(item, end + 1, isItem: true), item, at);
    }

    private JsonHit? ByName(JsonElement list, int at)
    {
        JsonHit? found = null;
        var isNumber = Text.AsSpan(at, EndOfLevel(at) - at).IndexOfAnyExceptInRange('0', '9') < 0;
        foreach (var item in list.EnumerateArray())
        {
            // In a longer list, the same number would be read as an index.
            var hit = InNamed(item, at);
            found = (isNumber ? Placed(hit, item, at) : hit) ?? found;
        }

        return found;
    }

    private JsonHit? InEvery(JsonElement list, int at)
    {
        if (EndOfName(Every, at) is not { } end)
        {
            return null;
        }

        foreach (var item in NumberedKeys.ItemsOf(list))
        {
            if (InSample(item, end + 1) is not null)
            {
                return new(list) { SamplePathStart = end + 1 };
            }
        }

        return null;
    }

    private JsonHit? Placed(JsonHit? found, JsonElement item, int at) =>
        found is { } hit && item.ValueKind == JsonValueKind.Object && JsonItem.NameOf(item) is { } name
            ? hit with
            {
                Placed = new(at, EndOfLevel(at), JsonItem.LevelOf(name)),
            }
            : found;

    private JsonHit? InNamed(JsonElement item, int at)
    {
        foreach (var (key, name) in JsonItem.NamesOf(item))
        {
            var hasKey = Text.AsSpan(at).StartsWith(key) && Text.AsSpan(at + key.Length) is ['=', ..];
            if ((InItem(item, name, at) ?? (hasKey ? InItem(item, name, at + key.Length + 1) : null)) is { } hit)
            {
                return hit;
            }
        }

        return null;
    }

    private JsonHit? InItem(JsonElement item, string name, int at) =>
        EndOfName(name, at) is { } end ? Below(item, end + 1, isItem: true) : null;

    private int EndOfLevel(int at) => Text.IndexOf('.', at) is >= 0 and var dot ? dot : Text.Length;

    private int? EndOfName(string name, int at) =>
        Text.AsSpan(at).StartsWith(name) && at + name.Length is var end && (end == Text.Length || Text[end] == '.') ? end : null;
}
