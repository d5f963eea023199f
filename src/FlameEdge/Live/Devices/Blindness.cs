namespace FlameEdge.Live.Devices;

/// <summary>Why a monitor cannot see a device, or a part of it.</summary>
/// <param name="Kind">What is missing.</param>
/// <param name="Fields">The fields that the alarm names, as bits.</param>
internal readonly record struct Blindness(BlindnessKind Kind, ulong Fields);

/// <summary>What is missing of a device.</summary>
internal enum BlindnessKind
{
    /// <summary>It sends nothing.</summary>
    NoMessages,

    /// <summary>It has reported that it is offline.</summary>
    Offline,

    /// <summary>Its messages bring no value of any field.</summary>
    NoValues,

    /// <summary>Some of its fields come without a value.</summary>
    Fields,
}
