using System.Text.Json;

namespace FlameEdge.Telemetry;

/// <summary>What a path has found.</summary>
/// <param name="Element">The value.</param>
/// <param name="IsBad">True if its item marks it as bad.</param>
internal readonly record struct JsonHit(JsonElement Element, bool IsBad = false)
{
    /// <summary>The named item that the path has found by its place; null for none.</summary>
    public Place? Placed { get; init; }

    /// <summary>The same, or the value of an object such as <c>{"value":52.1}</c>.</summary>
    public JsonHit Unwrapped =>
        Element.ValueKind == JsonValueKind.Object && JsonItem.ValueOf(Element) is { } value
            ? this with
            {
                Element = value,
                IsBad = IsBad || JsonItem.IsBad(Element),
            }
            : this;

    /// <summary>Where the place begins and ends in the path, and the name of the item there.</summary>
    public sealed record Place(int Start, int End, string Name);
}
