using FlameEdge.Models.Description;

namespace FlameEdge.Data.Csv.Windows;

/// <summary>Estimates a sample rate from times that may be rounded, jitter, pause, start again, or run backwards.</summary>
internal static class TickRate
{
    // The rates of so many parts of the steps show how exact the estimate is. Each part has at least as many steps.
    private const int Parts = 4;

    // A step of more than this many usual ones is a pause, or the start of another recording.
    private const double StepsOfPause = 10;

    // Times are steady if seven of ten steps are within a tenth of the usual one.
    private const double SteadyShare = 0.7;
    private const double SteadyDeviation = 0.1;

    // Jitter may turn a few steps back. A measured value falls as often as it rises.
    private const double ForwardShare = 0.8;

    // Rows may share a time that is rounded to seconds. If they share it for longer, it is the time of a whole burst.
    private const double LongestRounding = 1.5;

    /// <summary>The rate; null if the times show none.</summary>
    /// <param name="ticks">Each row whose time differs from that of the row before it.</param>
    public static SampleRate? Of(IReadOnlyList<(int Row, double Seconds)> ticks)
    {
        // The file may start in the middle of its first tick.
        var steps = ticks
            .Zip(ticks.Skip(1), static (one, next) => new Step(next.Row - one.Row, next.Seconds - one.Seconds))
            .Skip(1)
            .ToList();
        var usual = Median(steps.Select(static step => step.Seconds));
        var sign = Math.Sign(usual);
        steps = steps.ConvertAll(step => step with { Seconds = sign * step.Seconds });
        usual = Math.Abs(usual);

        // So may the rows after a pause.
        var kept = steps.Where((step, at) => !IsPause(step) && (at == 0 || step.Rows == 1 || !IsPause(steps[at - 1]))).ToList();
        if (kept.Count < Parts * Parts || steps.Count(static step => step.Seconds > 0) < ForwardShare * steps.Count)
        {
            return null;
        }

        var near = kept.FindAll(step => step.Rows == 1 && Math.Abs(step.Seconds - usual) <= SteadyDeviation * usual);
        var isSteady = near.Count >= SteadyShare * steps.Count;
        var areBursts = usual > LongestRounding && Median(kept.Select(static step => (double)step.Rows)) > 1;

        // Times at which batches have arrived are uneven, and far shorter than the regular pauses between the batches.
        var pauses = steps.FindAll(step => step.Seconds > StepsOfPause * usual);
        var areBatches = !isSteady && pauses.Count > 1 && pauses.Sum(static step => step.Seconds) > kept.Sum(static step => step.Seconds);
        if (areBursts || areBatches)
        {
            return null;
        }

        // Lost rows lower the rate of a part, but not that of the usual steps.
        double[] rates =
        [
            .. kept.Chunk((kept.Count + Parts - 1) / Parts).Select(RateOf),
            .. isSteady ? [RateOf(near)] : Array.Empty<double>(),
        ];
        return new SampleRate(SampleRate.Rounded(rates.Min()), SampleRate.Rounded(rates.Max())) is { IsValid: true } rate ? rate : null;

        bool IsPause(Step step) => Math.Abs(step.Seconds) > StepsOfPause * usual;
    }

    private static double RateOf(IReadOnlyList<Step> steps) => steps.Sum(static step => step.Rows) / steps.Sum(static step => step.Seconds);

    private static double Median(IEnumerable<double> values) => values.Order().ToArray() is [_, ..] sorted ? sorted[sorted.Length / 2] : 0;

    private sealed record Step(int Rows, double Seconds);
}
