using System.Text.Json;

namespace FlameEdge.Telemetry;

/// <summary>A value that a JSON path has found.</summary>
/// <param name="Element">The value.</param>
/// <param name="IsBad">True if its item marks it as bad.</param>
internal readonly record struct JsonHit(JsonElement Element, bool IsBad = false)
{
    /// <summary>The named item that the path found by its list index; null for none.</summary>
    public Place? Placed { get; init; }

    /// <summary>For a list whose items are samples: where the path within each item begins. 0 for any other value.</summary>
    public int SamplePathStart { get; init; }

    /// <summary>The inner value of an object such as <c>{"value":52.1}</c>; otherwise this hit.</summary>
    public JsonHit Unwrapped =>
        Element.ValueKind == JsonValueKind.Object && JsonItem.ValueOf(Element) is { } value
            ? this with
            {
                Element = value,
                IsBad = IsBad || JsonItem.IsBad(Element),
            }
            : this;

    /// <summary>The position of a list index in the path, and the name of the item at that index.</summary>
    public sealed record Place(int Start, int End, string Name);
}
