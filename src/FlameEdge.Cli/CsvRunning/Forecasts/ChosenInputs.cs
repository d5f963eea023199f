namespace FlameEdge.Cli.CsvRunning.Forecasts;

/// <summary>What the trials of a forecast have chosen. A run that resumes keeps it, although new rows may favour other inputs.</summary>
internal sealed record ChosenInputs(bool HasOnlyLabel, bool HasHistory)
{
    /// <summary>The choice in the text of a job that <c>run --ahead</c> has made.</summary>
    public static ChosenInputs Of(string job) =>
        new(job.Contains("features:", StringComparison.Ordinal), job.Contains("history: week", StringComparison.Ordinal));
}
