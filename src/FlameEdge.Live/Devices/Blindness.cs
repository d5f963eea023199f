namespace FlameEdge.Live.Devices;

/// <summary>Why a monitor cannot see a device, or a part of it.</summary>
/// <param name="Kind">What is missing.</param>
/// <param name="Fields">The fields that the alarm names, as bits.</param>
internal readonly record struct Blindness(BlindnessKind Kind, ulong Fields);

/// <summary>The kind of data that is missing from a device.</summary>
internal enum BlindnessKind
{
    /// <summary>The device sends nothing.</summary>
    NoMessages,

    /// <summary>The device has reported that it is offline.</summary>
    Offline,

    /// <summary>The device's messages contain no value for any field.</summary>
    NoValues,

    /// <summary>Some of the device's fields arrive without a value.</summary>
    Fields,
}
