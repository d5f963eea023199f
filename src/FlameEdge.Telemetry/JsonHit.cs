using System.Text.Json;

namespace FlameEdge.Telemetry;

/// <summary>A value that a JSON path has found.</summary>
/// <param name="Element">The value.</param>
/// <param name="Quality">The mark that its item gives it.</param>
internal readonly record struct JsonHit(JsonElement Element, Quality Quality = Quality.Good)
{
    /// <summary>The named item that the path found by its list index; null for none.</summary>
    public Place? Placed { get; init; }

    /// <summary>For a list whose items are samples: where the path within each item begins. 0 for any other value.</summary>
    public int SamplePathStart { get; init; }

    /// <summary>The inner value of an object such as <c>{"value":52.1}</c>; otherwise this hit. A state is read like this.</summary>
    public JsonHit Inner =>
        Element.ValueKind switch
        {
            JsonValueKind.Object when JsonItem.InnerOf(Element) is { } value => Marked(Element) with { Element = value },
            JsonValueKind.Object when QualityMarks.IsError(Element) => this with { Quality = Quality.Bad },
            _ => this,
        };

    /// <summary>Like <see cref="Inner"/>, but a list of one value is that value. A number is read like this.</summary>
    public JsonHit Unwrapped =>
        Inner is var inner && SamplePathStart == 0 && inner.Element.ValueKind is JsonValueKind.String or JsonValueKind.Array
            ? inner with
            {
                Element = JsonItem.Single(inner.Element),
            }
            : inner;

    /// <summary>A copy that has the marks of an object around the value too.</summary>
    public JsonHit Marked(JsonElement holder) =>
        QualityMarks.In(holder) is var quality && quality > Quality ? this with { Quality = quality } : this;

    /// <summary>The position of a list index in the path, and the name of the item at that index.</summary>
    public sealed record Place(int Start, int End, string Name);
}
