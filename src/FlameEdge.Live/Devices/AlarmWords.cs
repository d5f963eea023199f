using System.Globalization;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Detecting.Levels;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>The text and the severity of a device's alarms.</summary>
internal static class AlarmWords
{
    /// <summary>The severity of an alarm that people should look at.</summary>
    public const string Warning = "warning";

    /// <summary>The severity of an alarm that people should act on.</summary>
    public const string Major = "major";

    /// <summary>The text for a device that has reported that it is offline.</summary>
    public const string Offline = "is offline";

    private const int FewestDigits = 3;
    private const int MaxFields = 3;
    private const int LongestField = 60;

    /// <summary>The text for a device that sends nothing.</summary>
    public static CauseText Silent(TimeSpan lasted, string? successor = null) =>
        new("silent", lasted, successor is null ? string.Empty : $"; {successor} may be its successor");

    /// <summary>The text for a device whose messages contain no values. It names the fields that they contained before.</summary>
    public static CauseText NoValues(TimeSpan lasted, IReadOnlyList<string> fields) =>
        new("sends no values", lasted, fields.Count == 0 ? string.Empty : $": {Lacking(fields)}");

    /// <summary>The text for fields that arrive without a value.</summary>
    public static CauseText NoFields(TimeSpan lasted, IReadOnlyList<string> fields) => new(Lacking(fields), lasted);

    /// <summary>The text and severity for a class. A class that only a neighbour knows is a warning until a label confirms it.</summary>
    public static (CauseText Text, string Severity) Class(string name, TimeSpan? lasted, Resemblance? resemblance) =>
        resemblance is var (from, values)
            ? (new CauseText($"looks like {name}, known from {from}", null, values.Length > 0 ? $": {values}" : string.Empty), Warning)
            : (new CauseText(name, lasted), Major);

    /// <summary>The text for unusual behaviour. The hint of a neighbour's model helps to find the cause.</summary>
    public static CauseText Unusual(TimeSpan lasted, IReadOnlyList<LiveReason> because, NeighbourHint? hint)
    {
        var reason = because.Count > 0 ? $": {Reasons(because)}" : string.Empty;
        var help = hint is null
            ? string.Empty
            : string.Create(CultureInfo.InvariantCulture, $"; {hint.From} knows this: {hint.Class}, {hint.Confidence:0.0}");
        return new("unusual", lasted, reason + help);
    }

    /// <summary>The text of the first reason. A drift and a held level are named too, because they outlast the other causes.</summary>
    public static string Reasons(IReadOnlyList<LiveReason> because) =>
        string.Join(
            "; also ",
            because.Where(static (reason, place) => place == 0 || reason.Check is "drift" or LevelHold.Name).Select(Reason)
        );

    /// <summary>The text for a value outside its usual range.</summary>
    public static string Reason(LiveReason reason)
    {
        if (reason.Text is { } text)
        {
            return text;
        }

        var digits = NumberWords.DigitsFor(FewestDigits, reason.Is, reason.Usual[0], reason.Usual[1]);
        var unit = reason.Unit is null ? string.Empty : $" {reason.Unit}";
        var value = reason.Is is { } number ? NumberWords.Of(number, digits) + unit : "missing";
        var range = $"{NumberWords.Of(reason.Usual[0], digits)} to {NumberWords.Of(reason.Usual[1], digits)}";
        return $"{reason.Value} is {value}, usually {range}{unit}";
    }

    /// <summary>Gives a reason its unit, and a text if people know its value by another name. Programs still get the stored name.</summary>
    public static LiveReason Named(LiveReason reason, MonitorRules terms)
    {
        var name = terms.ShownName(reason.Value);
        reason = reason with { Unit = terms.Captions.UnitOf(reason.Value) };
        return name == reason.Value && reason.Unit is null ? reason : reason with { Text = Reason(reason with { Value = name }) };
    }

    /// <summary>The first few of some texts, and how many more there are.</summary>
    public static string Some(IReadOnlyList<string> texts, int most = MaxFields, string between = ", ") =>
        ShortList.Of(texts.Select(static text => RetainedForm.Cut(text, longest: 160)), most, between);

    /// <summary>The classes of an alarm, such as <c>leak or bearing</c>.</summary>
    public static string Either(IReadOnlyList<string> names) => Some(names, between: " or ");

    private static string Lacking(IReadOnlyList<string> fields) =>
        Some([.. fields.Select(static field => $"no {RetainedForm.Cut(field, LongestField)}")]);
}
