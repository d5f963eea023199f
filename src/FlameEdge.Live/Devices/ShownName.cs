namespace FlameEdge.Live.Devices;

/// <summary>A device's name in messages. All parts of the device share it, because people can change it.</summary>
/// <param name="own">The name that the device has without a given one.</param>
internal sealed class ShownName(string own)
{
    /// <summary>The maximum length of a given name, in characters.</summary>
    public const int Longest = 60;

    /// <summary>The name that people have given; null for none.</summary>
    public string? Given { get; set; }

    public string Text => Given ?? own;
}
