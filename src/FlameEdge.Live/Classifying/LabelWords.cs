using FlameEdge.Telemetry;

namespace FlameEdge.Live.Classifying;

/// <summary>Tells from its words whether a label means a healthy machine or a fault.</summary>
internal static class LabelWords
{
    private static readonly HashSet<string> s_soundWords = Words.Set(
        "none ok good normal healthy usual sound nominal pass passed faultless"
    );
    private static readonly HashSet<string> s_blanks = new(["", "0", "0.0", "0,0", "-", "no", "false"], StringComparer.OrdinalIgnoreCase);
    private static readonly HashSet<string> s_negations = Words.Set("no not non without free");
    private static readonly HashSet<string> s_faultWords = Words.Set(
        "failure failures failed fail fault faults faulty error errors anomaly alarm defect defective damage broken leak"
    );

    /// <summary>The labels that do not mean healthy. Without a healthy one they may be modes or products, so none is a fault.</summary>
    public static IEnumerable<string> FaultsAmong(IReadOnlyList<string> labels) =>
        labels.Any(NamesHealthy) ? labels.Where(static label => !IsSound(label)) : [];

    /// <summary>True for a label with a word such as "failure" or "leak".</summary>
    public static bool NamesFault(string label) => Words.Of(label).Exists(s_faultWords.Contains);

    /// <summary>True for a label that means healthy: "no failure" and "fault-free" do, but "no flow" and "not ok" are faults.</summary>
    public static bool NamesHealthy(string label) =>
        s_soundWords.Contains(label)
        || (Words.Of(label) is [_, _] words && words.Exists(s_negations.Contains) && words.Exists(s_faultWords.Contains));

    /// <summary>Also true for "0" and "false". These mean healthy in a column that marks faults, but not in one such as "passed".</summary>
    public static bool IsSound(string label) => s_blanks.Contains(label) || NamesHealthy(label);
}
