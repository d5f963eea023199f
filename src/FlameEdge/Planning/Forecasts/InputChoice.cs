using System.Globalization;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Loading;

namespace FlameEdge.Planning.Forecasts;

/// <summary>Decides by trials whether a forecast gets the other columns, and a week of history. It keeps what the user has set.</summary>
/// <param name="decisions">Gets the reasons for the choice.</param>
internal sealed class InputChoice(JobSettings settings, DatasetLoader loader, List<Decision> decisions)
{
    // The first week of a file has no history, and the last fifth is held back.
    private const int DaysForHistory = 28;

    // A history that lowers the error by this share is always taken.
    private const double ClearGain = 0.1;

    // For a smaller gain, a model with a history may be so much worse for rows that lack it.
    private const double MostLoss = 0.05;

    /// <summary>The job with the chosen inputs.</summary>
    /// <param name="job">A job that learns the change.</param>
    /// <param name="days">The days of the longest file.</param>
    public JobOutline Fit(JobOutline job, int days, CancellationToken cancellationToken)
    {
        if (DatasetEntry.Of(settings.TreeOf(job)) is not { } entry)
        {
            return job;
        }

        var triesHistory = days >= DaysForHistory && entry["history"] is null && IsValid(job with { HasHistory = true });
        var triesColumns = entry["features"] is null && IsValid(job with { HasOnlyLabel = true });
        var widest = job with { HasHistory = triesHistory };
        if (!(triesHistory || triesColumns) || InputTrial.Of(settings.TryRead(widest), loader, cancellationToken) is not { } trial)
        {
            return job;
        }

        triesColumns &= trial.HasOtherColumns;
        if (!triesHistory && !triesColumns)
        {
            return job;
        }

        decisions.Add(new("Trials on the held-out rows choose its inputs, so new rows may score a little worse."));
        var error = trial.Run(hasOthers: true, hasHistory: !triesHistory, cancellationToken).Error;

        // Other columns can show trees which season a row is from, and a new season then gets wrong answers.
        if (triesColumns && trial.Run(hasOthers: false, hasHistory: !triesHistory, cancellationToken).Error is var alone && alone < error)
        {
            decisions.Add(
                new($"The other columns are left out: {Compared(error, alone)}. To learn from them, ", Setting.OfDataset("features", "[]"))
            );
            job = job with { HasOnlyLabel = true };
            error = alone;
        }

        return triesHistory ? WithHistory(job, error, trial.Run(!job.HasOnlyLabel, hasHistory: true, cancellationToken)) : job;
    }

    private static string Compared(double with, double without) =>
        $"on the held-out rows, a trial had an error of {Text(with)} with them and {Text(without)} without";

    private static string Text(double error) => error.ToString("G4", CultureInfo.InvariantCulture);

    private JobOutline WithHistory(JobOutline job, double plain, (double Error, double WithoutHistory) tried)
    {
        var gains = tried.Error < plain;
        if (tried.Error <= (1 - ClearGain) * plain || (gains && tried.WithoutHistory <= (1 + MostLoss) * plain))
        {
            decisions.Add(
                new(
                    $"It gets the values of yesterday and last week where a row has them: {Compared(tried.Error, plain)}. "
                        + "To learn without them, ",
                    Setting.OfDataset("history", "none")
                )
            );
            return job with { HasHistory = true };
        }

        var loss = gains ? $", but {Text(tried.WithoutHistory)} for rows that lack them" : string.Empty;
        decisions.Add(
            new(
                $"The values of yesterday and last week are left out: {Compared(tried.Error, plain)}{loss}. To learn from them, ",
                Setting.OfDataset("history", ChangeReader.Week)
            )
        );
        return job;
    }

    private bool IsValid(JobOutline job) => settings.TryRead(job) is not null;
}
