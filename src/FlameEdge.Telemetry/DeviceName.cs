using System.IO.Hashing;
using System.Text;
using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry;

/// <summary>Converts device names to topic levels.</summary>
internal static class DeviceName
{
    private const int HashDigits = 4;
    private const int LongHashDigits = 10;

    /// <summary>
    /// Returns a safe name unchanged. Any other name becomes the nearest safe name plus four hash digits, so that <c>Press 1</c> and
    /// <c>press-1</c> stay two devices. The only device of a dataset is <c>all</c>.
    /// </summary>
    public static string LevelOf(string device)
    {
        if (device.Length == 0)
        {
            return LiveTopic.All;
        }

        if (device != LiveTopic.All && SafeName.IsSafe(device))
        {
            return device;
        }

        return Hashed(device, HashDigits, seed: 0);
    }

    /// <summary>
    /// An endless sequence of possible levels for a device. The usual level comes first; longer ones follow in case another device has it.
    /// </summary>
    public static IEnumerable<string> LevelsOf(string device)
    {
        yield return LevelOf(device);
        for (var seed = 0L; ; seed++)
        {
            yield return Hashed(device, LongHashDigits, seed);
        }
    }

    /// <summary>The name for a device of which only the level is known. A level that may end in a hash does not tell the name.</summary>
    public static string StandInFor(string level) =>
        level == LiveTopic.All ? string.Empty
        : level.Split('-') is [_, .., { Length: HashDigits or LongHashDigits } end] && end.All(char.IsAsciiHexDigit)
            ? $"{level} (name lost)"
        : level;

    private static string Hashed(string device, int digits, long seed)
    {
        var hash = Convert.ToHexStringLower(XxHash3.Hash(Encoding.UTF8.GetBytes(device), seed))[..digits];
        var near = SafeName.From(device) ?? "device";
        return $"{near[..Math.Min(near.Length, SafeName.MaxLength - digits - 1)].TrimEnd('-')}-{hash}";
    }
}
