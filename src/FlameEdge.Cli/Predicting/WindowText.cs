using FlameEdge.Models.Description;

namespace FlameEdge.Cli.Predicting;

/// <summary>A model's window in one line.</summary>
internal static class WindowText
{
    /// <summary>Describes a window, for example as <c>learned from windows of 256 samples, step 128: mean, rms of a1, a2</c>.</summary>
    public static string Of(DescribedWindow window)
    {
        var rate = window.RateHz is { } hertz ? $" at {hertz} Hz" : string.Empty;
        var cut = window is { Step: { } step, Columns: { } columns, Features: { } features }
            ? $", step {step}: {string.Join(", ", features)} of {string.Join(", ", columns)}"
            : string.Empty;
        return $"learned from windows of {window.Samples}{(window.IsRaw ? " raw" : "")} samples{rate}{cut}";
    }
}
