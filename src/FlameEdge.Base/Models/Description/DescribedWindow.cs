using System.Text.Json.Serialization;

namespace FlameEdge.Models.Description;

/// <summary>A window of telemetry, or of the rows of a file, from which a row's features are made.</summary>
/// <param name="Samples">Samples of a window.</param>
/// <param name="RateHz">Samples per second; null if the configuration sets no rate.</param>
public sealed record DescribedWindow(int Samples, double? RateHz = null)
{
    /// <summary>Rows of a file from the start of one window to the start of the next; null for telemetry.</summary>
    public int? Step { get; init; }

    /// <summary>The columns of a file that are cut, in the model's order; null for telemetry.</summary>
    public IReadOnlyList<string>? Columns { get; init; }

    /// <summary>The features of each of these columns, such as <c>rms</c> and <c>spectrum</c>; null for features of telemetry.</summary>
    public IReadOnlyList<string>? Features { get; init; }

    /// <summary>The rates that the learned files' times show; null for none. Unlike <see cref="RateHz"/>, they are estimates.</summary>
    [JsonInclude]
    internal IReadOnlyList<SampleRate>? FileRates { get; init; }

    /// <summary>True if the model takes the samples themselves. The description's features are then the columns.</summary>
    internal bool IsRaw => Features is [Topology.WindowSpec.Raw];

    /// <summary>True if the window is cut from files, not from telemetry.</summary>
    internal bool IsOfFiles => Step is not null;
}
