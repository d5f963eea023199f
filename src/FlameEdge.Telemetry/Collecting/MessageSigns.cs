using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Finds which fields a message contained, with or without a value. Fields that only labels need are ignored.</summary>
internal sealed class MessageSigns(TelemetrySettings settings)
{
    private readonly bool[] _isShared = [.. settings.WatchedFields.Select(field => !settings.Topics.ContainsKey(field))];

    /// <summary>The signs of two parts of one message. A field with a value in either has a value.</summary>
    public static FieldSigns Join(FieldSigns one, FieldSigns other) =>
        new(one.Valued | other.Valued, (one.Missing | other.Missing) & ~(one.Valued | other.Valued));

    /// <summary>The signs of samples from the shared topics.</summary>
    public FieldSigns Of(TelemetrySamples samples)
    {
        var signs = default(FieldSigns);
        for (var field = 0; field < _isShared.Length; field++)
        {
            if (_isShared[field] && samples.Absent?[field] != true)
            {
                signs = Join(signs, Of(field, !Array.TrueForAll(samples.Fields[field], double.IsNaN)));
            }
        }

        return signs;
    }

    /// <summary>The sign of one field that was in a message.</summary>
    public FieldSigns Of(int field, bool hasValue) =>
        field >= _isShared.Length ? default
        : hasValue ? new(1UL << field, 0)
        : new(0, 1UL << field);
}
