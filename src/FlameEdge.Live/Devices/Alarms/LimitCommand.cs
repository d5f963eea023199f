using System.Globalization;
using FlameEdge.Live.Settings;

namespace FlameEdge.Live.Devices.Alarms;

/// <summary>Executes <c>limit FIELD above N</c>, <c>limit FIELD below N</c> and <c>limit FIELD off</c>.</summary>
internal static class LimitCommand
{
    /// <summary>Changes the limit of all given devices, or of none. Returns null, or the reason why the command is rejected.</summary>
    /// <param name="words">The words after <c>limit</c>. A field's name may have several.</param>
    public static string? Do(string[] words, IReadOnlyList<string> fields, List<LimitWatch> devices)
    {
        (string[] Name, Func<FieldLimit, FieldLimit>? Change) command = words switch
        {
            [.. var name, "off"] => (name, static limit => new(limit.Field)),
            [.. var name, "above", var text] when NumberOf(text) is { } number => (name, limit => limit with { Above = number }),
            [.. var name, "below", var text] when NumberOf(text) is { } number => (name, limit => limit with { Below = number }),
            _ => ([], null),
        };
        if (command is not ([_, ..], { } change))
        {
            return "write limit FIELD above 80, limit FIELD below 2.5 or limit FIELD off";
        }

        var field = devices[0].FieldNamed(string.Join(' ', command.Name));
        var limits = devices.ConvertAll(device => change(device.Of(field)));
        if ((FixedRules.MissingForLimit(field, fields) ?? limits.Select(static limit => limit.Problem).Max()) is { } why)
        {
            return why;
        }

        foreach (var (device, limit) in devices.Zip(limits))
        {
            device.Set(limit);
        }

        return null;
    }

    private static double? NumberOf(string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) && double.IsFinite(number) ? number : null;
}
