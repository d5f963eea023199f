using System.Globalization;
using FlameEdge.Live.Detecting.Daily;
using FlameEdge.Live.Questions;

namespace FlameEdge.Live.Devices;

/// <summary>Builds the question that asks people about a change of a value.</summary>
internal static class ChangeQuestion
{
    private const int DigitsOfText = 2;
    private const int DigitsOfReason = 4;

    /// <summary>Builds the question. It has a guess, as every question has.</summary>
    public static LiveQuestion Of(string id, string value, ValueChange change, MonitorRules terms)
    {
        var name = ValueChoice.FieldOf(terms.ShownName(value));
        var digits = NumberWords.DigitsFor(DigitsOfText, change.Before, change.After);
        var before = NumberWords.Of(change.Before, digits);
        var after = terms.Captions.WithUnit(NumberWords.Of(change.After, digits), value);
        var reason = new LiveReason(value, Shown(change.After), [Shown(change.Low), Shown(change.High)]);
        var words = $"went from {before} to {after}";
        if (BandWords.IsBand(value))
        {
            var strength = BandWords.Strength(change.After, change.Before);
            reason = reason with { Text = $"{name} is {strength} as before" };
            words = $"became {strength}";
        }

        return new(id, change.From, "unusual", 0, terms.AllClasses, [AlarmWords.Named(reason, terms)])
        {
            Text = $"{name} {words} at {Clock(change.From, terms.Zone)}",
        };
    }

    private static double Shown(double number) => NumberWords.Round(number, DigitsOfReason) ?? 0;

    // Many gateways run on UTC. Without the suffix, people would read the time as local time.
    private static string Clock(DateTimeOffset time, TimeZoneInfo zone)
    {
        var local = TimeZoneInfo.ConvertTime(time, zone);
        return local.ToString(local.Offset == TimeSpan.Zero ? "HH:mm 'UTC'" : "HH:mm", CultureInfo.InvariantCulture);
    }
}
