using System.Collections;
using System.Text.Json.Serialization.Metadata;

namespace FlameEdge.Control.Fleet;

/// <summary>Whether what a notice holds can be: its types allow <c>null</c> in lists and maps, and numbers that no sum can hold.</summary>
internal static class NoticeValues
{
    /// <summary>The largest count, epoch or incarnation: the highest whole number that every reader of JSON keeps exactly.</summary>
    public const long Largest = (1L << 53) - 1;

    // Of workers and the like, in all parts of a fleet together.
    private const int LargestCount = 1_000_000;

    /// <summary>True where nothing in it is null that must not be, below 0 or too large.</summary>
    /// <param name="value">What was read.</param>
    /// <param name="type">Its type.</param>
    public static bool CanBe(object value, JsonTypeInfo type) =>
        type.Kind switch
        {
            JsonTypeInfoKind.Object => type.Properties.All(property =>
                property.Get?.Invoke(value) is not { } held || CanBe(held, property, type)
            ),
            JsonTypeInfoKind.Enumerable => ((IEnumerable)value)
                .Cast<object?>()
                .All(item => item is not null && CanBe(item, Of(type, type.ElementType!))), // A list has a type of element.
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

    // A disk or a memory without a limit reports the largest number there is.
    private static bool CanBe(object held, JsonPropertyInfo property, JsonTypeInfo type) =>
        held is long bytes && property.Name.EndsWith("Bytes", StringComparison.Ordinal)
            ? bytes >= 0
            : CanBe(held, Of(type, property.PropertyType));

    private static JsonTypeInfo Of(JsonTypeInfo type, Type other) => type.Options.GetTypeInfo(other);
}
