using FlameEdge.Live.Detecting;
using FlameEdge.Live.Detecting.Daily;

namespace FlameEdge.Live.Devices;

/// <summary>Formats the finding of a daily check.</summary>
internal static class FindingWords
{
    private const int FewestDigits = 3;

    /// <summary>Returns a text such as <c>gearOil is 58, expected 52 from power and gearBearing</c>; null for the usual words.</summary>
    public static string? Of(Finding finding, MonitorRules terms)
    {
        var name = ValueChoice.FieldOf(terms.ShownName(finding.Value));
        var unit = terms.Captions.WithUnit(string.Empty, finding.Value);
        var expected = finding.Expected ?? 0;
        return finding.Check switch
        {
            not Check.Stuck when BandWords.IsBand(finding.Value) && double.IsFinite(finding.Is) => OfBand(name, finding, terms),
            Check.Stuck => $"{name} has been {Numbers(unit, finding.Is)[0]} for {TimeWords.Of(finding.Stillness.Lasted)}, "
                + $"otherwise at most {TimeWords.Of(finding.Stillness.Longest)}",
            Check.Relation or Check.Far when Numbers(unit, finding.Is, expected) is var texts =>
                $"{name} is {texts[0]}, expected {texts[1]}{Sources(finding, terms)}",
            Check.Record when Numbers(unit, finding.Is, finding.Low, finding.High) is var texts =>
                $"{name} is {texts[0]}, on most days {texts[1][..^unit.Length]} to {texts[2]}",
            Check.Jump => Jump(name, unit, finding.Is - expected, finding.Is > expected ? finding.High - expected : expected - finding.Low),
            Check.Clock when Numbers(unit, finding.Is, expected) is var texts => $"{name} is {texts[0]}, at this hour usually {texts[1]}",
            Check.Week when Numbers(unit, finding.Is, expected) is var texts =>
                $"{name} is {texts[0]}, on {finding.Day}s at this hour usually {texts[1]}",
            Check.Drift when Numbers(unit, finding.Is, expected) is var texts =>
                $"{name} {(finding.Is > expected ? "rises" : "falls")} steadily"
                    + (
                        finding.From.Count == 0
                            ? $", from {texts[1][..^unit.Length]} to {texts[0]} in three weeks"
                            : $": it is {texts[0]}, expected {texts[1]}{Sources(finding, terms)}"
                    ),
            _ => null,
        };
    }

    private static string OfBand(string name, Finding finding, MonitorRules terms)
    {
        var strength = BandWords.Strength(finding.Is, finding.Expected ?? (finding.Low + finding.High) / 2);
        return finding.Check switch
        {
            Check.Relation or Check.Far => $"{name} is {strength} as expected{Sources(finding, terms)}",
            Check.Jump => $"{name} has suddenly become {strength}",
            Check.Clock => $"{name} is {strength} as usual at this hour",
            Check.Week => $"{name} is {strength} as usual on {finding.Day}s at this hour",
            Check.Drift => $"{name} {(finding.Is > finding.Expected ? "rises" : "falls")} steadily: it is {strength} as "
                + (finding.From.Count == 0 ? "three weeks ago" : $"expected{Sources(finding, terms)}"),
            _ => $"{name} is {strength} as usual",
        };
    }

    private static string Jump(string name, string unit, double change, double most)
    {
        var texts = Numbers(unit, Math.Abs(change), Math.Max(0, most));
        return $"{name} {(change > 0 ? "rose" : "fell")} by {texts[0]}, on most days by at most {texts[1]}";
    }

    private static string Sources(Finding finding, MonitorRules terms)
    {
        var names = finding.From.Select(source =>
            (source.IsPeers ? "the peers' " : null) + ValueChoice.FieldOf(terms.ShownName(source.Value))
        );
        return finding.From.Count == 0 ? string.Empty : $" from {string.Join(" and ", names)}";
    }

    private static string[] Numbers(string unit, params double[] numbers)
    {
        var digits = NumberWords.DigitsFor(FewestDigits, [.. numbers.Select(static number => (double?)number)]);
        return Array.ConvertAll(numbers, number => NumberWords.Of(number, digits) + unit);
    }
}
