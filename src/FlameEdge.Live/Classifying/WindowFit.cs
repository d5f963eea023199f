using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;

namespace FlameEdge.Live.Classifying;

/// <summary>Refuses a model that has learned from other windows, whose values have the same names but another meaning.</summary>
internal static class WindowFit
{
    /// <summary>The model, if it fits.</summary>
    /// <param name="model">The opened model. It is disposed if it is refused.</param>
    /// <param name="name">The model's name in error messages.</param>
    /// <param name="own">The dataset's windows; null for windows by time.</param>
    /// <exception cref="ModelMismatchException">Its windows have another length or rate.</exception>
    public static IWindowClassifier Checked(IWindowClassifier model, string name, DescribedWindow? own)
    {
        if (own is { IsRaw: true } && model is IWindowedModel { Window: not { IsRaw: true } })
        {
            model.Dispose();
            throw new ModelMismatchException(
                $"{name} has not learned from raw samples; remove \"features\" from the dataset, or learn the model again"
            );
        }

        if (model is not IWindowedModel { Window: { } learned } || Fault(learned, own) is not { } fault)
        {
            return model;
        }

        model.Dispose();
        throw new ModelMismatchException($"{name} has learned from windows of {learned.Samples} samples{fault}, or learn the model again");
    }

    private static string? Fault(DescribedWindow learned, DescribedWindow? own)
    {
        if (own?.Samples != learned.Samples)
        {
            var length = own is null ? "a fixed time" : $"{own.Samples}";
            return $", and the dataset's have {length}; write \"window\": {{ \"samples\": {learned.Samples} }} in the dataset";
        }

        return own.RateHz is { } ownRate && new SampleRate(ownRate, ownRate).Against(learned) is { } rate
            ? $" at {rate} Hz, and the dataset has {ownRate} Hz; sample at the same rate"
            : null;
    }
}
