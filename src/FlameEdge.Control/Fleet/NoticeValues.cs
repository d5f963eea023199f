using System.Collections;
using System.Text.Json.Serialization.Metadata;

namespace FlameEdge.Control.Fleet;

/// <summary>
/// Validates the values of a notice. Its types alone would allow <c>null</c> in lists and maps, and numbers that overflow a sum.
/// </summary>
internal static class NoticeValues
{
    /// <summary>The largest count, epoch or incarnation: the highest whole number that every reader of JSON keeps exactly.</summary>
    public const long Largest = (1L << 53) - 1;

    // The limit for counts of workers and the like, over the whole fleet.
    private const int LargestCount = 1_000_000;

    /// <summary>True if the value has no forbidden null, and no number that is negative or too large.</summary>
    /// <param name="value">The deserialized notice, or a part of it.</param>
    public static bool CanBe(object value, JsonTypeInfo type) =>
        type.Kind switch
        {
            JsonTypeInfoKind.Object => type.Properties.All(property =>
                property.Get?.Invoke(value) is not { } held || CanBe(held, property, type)
            ),
            JsonTypeInfoKind.Enumerable => ((IEnumerable)value)
                .Cast<object?>()
                .All(item => item is not null && CanBe(item, Of(type, type.ElementType!))), // A list always has an element type.
            JsonTypeInfoKind.Dictionary => value is IDictionary map
                && map.Values.Cast<object?>()
                    .All(item =>
                        item is int count ? count is >= 0 and <= LargestCount : item is not null && CanBe(item, Of(type, type.ElementType!))
                    ),
            _ => value switch
            {
                int number => number >= 0,
                long number => number is >= 0 and <= Largest,
                double number => double.IsFinite(number),
                _ => true,
            },
        };

    // A disk or memory without a limit reports the largest possible number.
    private static bool CanBe(object held, JsonPropertyInfo property, JsonTypeInfo type) =>
        held is long bytes && property.Name.EndsWith("Bytes", StringComparison.Ordinal)
            ? bytes >= 0
            : CanBe(held, Of(type, property.PropertyType));

    private static JsonTypeInfo Of(JsonTypeInfo type, Type other) => type.Options.GetTypeInfo(other);
}
