using System.Runtime.InteropServices;
using System.Text.Json.Serialization;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>A stored row; the features are little-endian floats. Older ones lack the number.</summary>
internal sealed record TelemetryDocument(int Label, byte[] Features, long Number = 0)
{
    /// <summary>
    /// The row's measured labels, followed by the last known values, as little-endian doubles; null if labels are classes.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public byte[]? Values { get; init; }

    /// <summary>The number of rows that got their label while this row waited for its own.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long Waited { get; init; }

    /// <summary>The <see cref="RowSet"/> that has this row with all its values; null if this is the only one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? CopyOf { get; init; }

    /// <inheritdoc cref="TelemetryRow.Recording"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? Recording { get; init; }

    // JSON of floats would be four times as long.
    public static TelemetryDocument Of(TelemetryRow row) =>
        new(row.Label, MemoryMarshal.AsBytes(row.Features.AsSpan()).ToArray(), row.Number)
        {
            Values = row.Values is { } values ? MemoryMarshal.AsBytes<double>([.. values, .. row.Last ?? []]).ToArray() : null,
            Waited = row.Waited,
            Recording = row.Recording,
        };

    /// <summary>The row; null if the document is not of this form.</summary>
    /// <param name="labels">The number of measured labels; 0 if labels are classes.</param>
    public TelemetryRow? ToRow(TelemetryForm form, int labels)
    {
        var values = MemoryMarshal.Cast<byte, double>(Values);
        if (
            Label < 0
            || Label >= form.Classes.Length
            || Features.Length != form.Length * sizeof(float)
            || (labels > 0 && values.Length != labels && values.Length != 2 * labels)
        )
        {
            return null;
        }

        var row = new TelemetryRow(MemoryMarshal.Cast<byte, float>(Features).ToArray(), Label) { Number = Number, Recording = Recording };
        return labels == 0
            ? row
            : row with
            {
                Values = values[..labels].ToArray(),
                Last = values.Length > labels ? values[labels..].ToArray() : null,
                Waited = Waited,
            };
    }
}
