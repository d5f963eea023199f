namespace FlameEdge.Live.Devices;

/// <summary>A device's name in messages. All parts of the device share it, because people can change it.</summary>
/// <param name="own">The name that the device has without a given one.</param>
internal sealed class ShownName(string own)
{
    /// <summary>The name that people have given; null for none.</summary>
    public string? Given { get; set; }

    /// <summary>The name in the settings; null for none.</summary>
    public string? Described { get; set; }

    public string Text => Given ?? Described ?? own;
}
