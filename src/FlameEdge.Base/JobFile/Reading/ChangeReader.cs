using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>Reads the keys <c>learn</c> and <c>history</c> of a dataset.</summary>
internal static class ChangeReader
{
    /// <summary>The value of <c>learn</c> for the later value less the present one.</summary>
    public const string Change = "change";

    /// <summary>The value of <c>history</c> that adds its features.</summary>
    public const string Week = "week";

    // The oldest value of a history is whole weeks old, and no older value may exceed 366 days.
    private const int LongestDays = 364;

    /// <summary>The source with both keys. It reports their problems.</summary>
    public static SourceSpec AddTo(SourceSpec source, Fields fields)
    {
        source = source with
        {
            LearnsChange = fields.OneOf("learn", ["value", Change]) == Change,
            HasHistory = fields.OneOf("history", ["none", Week]) == Week,
        };
        if (ProblemOf(source) is { } problem && (fields["learn"] ?? fields["history"]) is { } node)
        {
            fields.Problems.Add(node, $"dataset '{fields.Text("name")}': {problem}");
        }

        return source;
    }

    private static string? ProblemOf(SourceSpec source) =>
        source switch
        {
            { LearnsChange: false, HasHistory: true } => "history needs 'learn: change'; add that, or remove it",
            { LearnsChange: false } => null,
            { Format: not "csv" } => "learn belongs to files of format csv; remove it",
            { Ahead: null } => "learn: change needs 'ahead'; add that, or remove it",
            { Lags: [] } => "learn: change needs the present value; remove it, or 'lags: none'",
            { HasHistory: true, Lags.Count: > 1 } => "history chooses its own older values; remove it, or 'lags'",
            { HasHistory: true } when source.Ahead > TimeSpan.FromDays(LongestDays) =>
                $"history works up to {LongestDays} days ahead; remove it",
            _ => null,
        };
}
