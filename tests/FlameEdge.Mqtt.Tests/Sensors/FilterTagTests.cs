using FlameEdge.Mqtt.Sensors;

namespace FlameEdge.Mqtt.Tests.Sensors;

/// <summary>Subscription identifiers among the properties of MQTT 5.</summary>
public sealed class FilterTagTests
{
    private static readonly byte[][] s_others =
    [
        [0x01, 0x0B],
        [0x02, 0x0B, 0x0B, 0x0B, 0x0B],
        [0x23, 0x0B, 0x0B],
        [0x03, 0, 1, 0x0B],
        [0x08, 0, 0],
        [0x09, 0, 2, 0x0B, 1],
        [0x26, 0, 1, 0x0B, 0, 2, 0x0B, 1],
    ];

    [Fact]
    public void Identifiers_are_found_among_any_other_properties()
    {
        var random = new Random(1);
        for (var draw = 0; draw < 500; draw++)
        {
            byte[] properties = [.. Others(), 0x0B, 0x7F, .. Others(), 0x0B, 0x80, 0x01, .. Others()];

            Assert.Equal([127u, 128u], FilterTags.Read(properties));
        }

        IEnumerable<byte> Others() => random.GetItems(s_others, random.Next(4)).SelectMany(static one => one);
    }

    [Fact]
    public void Cut_properties_give_no_identifier()
    {
        foreach (var other in s_others)
        {
            byte[] whole = [.. other, 0x0B, 0x80, 0x01];

            Assert.All(Enumerable.Range(0, whole.Length), length => Assert.Null(FilterTags.Read(whole.AsSpan(0, length))));
        }
    }
}
