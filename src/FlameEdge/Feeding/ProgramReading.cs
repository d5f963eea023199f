using FlameEdge.Models.Description;
using FlameEdge.Telemetry.Payloads;

namespace FlameEdge.Feeding;

/// <summary>A reading as a program writes it.</summary>
/// <param name="TypeOf">Returns the declared type of the value with a key; null if it has none.</param>
/// <param name="Time">When it was measured; null for now.</param>
internal sealed record ProgramReading(
    string Device,
    IReadOnlyDictionary<string, object?> Values,
    Func<string, Type?> TypeOf,
    DateTimeOffset? Time
)
{
    // A clock that was never set counts from 1970.
    private static readonly DateTimeOffset s_earliest = DateTimeOffset.UnixEpoch.AddYears(1);

    // The clocks of a machine and of its computer differ by less.
    private static readonly TimeSpan s_mostAhead = TimeSpan.FromMinutes(5);

    /// <summary>Checks the device and the time.</summary>
    /// <exception cref="ArgumentException">One of them is wrong.</exception>
    public void Check(DateTimeOffset now)
    {
        if (Device?.Trim() is not { Length: > 0 and <= DeviceNames.LongestPart } || Device.Any(char.IsControl))
        {
            throw Refusal($"The device has no usable name. Give 1 to {DeviceNames.LongestPart} characters that can be printed", "device");
        }

        if (Time is { } time && (time < s_earliest || time > now + s_mostAhead))
        {
            throw Refusal(
                $"The time {time:u} of '{Device}' is {(time < now ? "too early" : $"ahead of this computer's clock, {now:u}")}. "
                    + "Check the clock and the time zone of its source, or write the reading without a time",
                "time"
            );
        }
    }

    /// <summary>The key of a value. As in files, it may differ from the name in case or Unicode form. Null if there is none.</summary>
    public string? KeyOf(string name)
    {
        if (Values.ContainsKey(name))
        {
            return name;
        }

        string[] keys = [.. Values.Keys];
        return ColumnPlaces.Of([name], Array.ConvertAll(keys, static key => key.Trim())) is [>= 0 and var place] ? keys[place] : null;
    }

    /// <summary>The exception for a wrong argument of <c>WriteAsync</c>.</summary>
    public static ArgumentException Refusal(string message, string parameter = "reading") => new(message, parameter);
}
