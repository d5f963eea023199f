namespace FlameEdge.Topology;

/// <summary>How the rows of a file, which are samples of a signal, are cut into windows. A model learns from each window.</summary>
public sealed record WindowSpec
{
    /// <summary>The maximum number of samples in a window, in files and in telemetry.</summary>
    internal const int MaxSamples = 65_536;

    /// <summary>The number of values that each of <see cref="Spectra"/> produces.</summary>
    internal const int SpectrumBands = 16;

    /// <summary>The minimum number of samples for a spectrum. With fewer, some bands would contain no frequency.</summary>
    internal const int MinForSpectra = 2 * SpectrumBands;

    /// <summary>The features that are one number each.</summary>
    internal static readonly IReadOnlyList<string> Statistics = ["mean", "std", "min", "max", "rms", "peakToPeak", "kurtosis"];

    /// <summary>The features that have a number for each band.</summary>
    internal static readonly IReadOnlyList<string> Spectra = ["spectrum", "envelope"];

    /// <summary>The feature that keeps the samples themselves. It excludes all others.</summary>
    internal const string Raw = "samples";

    /// <summary>The feature that needs a rate and a unit. Only telemetry has them, so it is not among <see cref="Known"/>.</summary>
    internal const string Velocity = "velocity";

    /// <summary>The most samples of all columns together in a window of <see cref="Raw"/> samples.</summary>
    internal const int MaxRawValues = 1 << 20;

    /// <summary>All features that are computed from the samples alone.</summary>
    internal static readonly IReadOnlyList<string> Known = [.. Statistics, .. Spectra];

    /// <summary>The number of rows in a window, 1 to 65536.</summary>
    public required int Samples { get; init; }

    /// <summary>Rows from the start of one window to the start of the next, 1 to <see cref="Samples"/>; null for no overlap.</summary>
    public int? Step { get; init; }

    /// <summary>
    /// The features of each column: some of <c>mean</c>, <c>std</c>, <c>min</c>, <c>max</c>, <c>rms</c>, <c>peakToPeak</c>,
    /// <c>kurtosis</c>, <c>spectrum</c> and <c>envelope</c>. The last two need at least 32 samples. Empty for all features that the
    /// window's length allows. <c>samples</c> alone gives a model the samples themselves, as [columns, samples].
    /// </summary>
    public IReadOnlyList<string> Features { get; init; } = [];

    /// <summary><see cref="Features"/>, or the default features if it is empty.</summary>
    internal IReadOnlyList<string> UsedFeatures =>
        Features.Count > 0 ? Features
        : Samples < MinForSpectra ? Statistics
        : Known;

    /// <summary>True if a model gets the samples themselves.</summary>
    internal bool IsRaw => Features is [Raw];

    /// <summary>A text that is equal for equal windows.</summary>
    internal string Key => FormattableString.Invariant($"{Samples} {Step ?? Samples} {string.Join(' ', UsedFeatures)}");

    /// <summary>The first invalid key, and a description of its valid values; null if all keys are valid.</summary>
    internal (string Key, string Wanted)? Problem =>
        Samples is < 1 or > MaxSamples ? ("samples", $"a whole number from 1 to {MaxSamples}")
        : Step < 1 || Step > Samples ? ("step", $"a whole number from 1 to {Samples}, the samples of a window")
        : !IsRaw && Features.Intersect(Known).Count() < Features.Count
            ? ("features", $"some of {string.Join(", ", Known)}, each once, or {Raw} alone")
        : Samples < MinForSpectra && Features.Any(Spectra.Contains)
            ? ("features", $"without spectrum and envelope, which need at least {MinForSpectra} samples")
        : null;
}
