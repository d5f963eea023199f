using System.Text.Json.Serialization;

namespace FlameEdge.Tests.FromCode;

/// <summary>A program's own type for a row of samples/three-machines.</summary>
internal sealed record PressRow(
    double? Temperature,
    double? Vibration,
    double? Pressure,
    [property: JsonPropertyName("current")] double? Amps,
    string State
)
{
    [JsonIgnore]
    public int Shift => State.Length;

    public static IEnumerable<PressRow> Of(string file) => Presses.Rows(file).Select(Of);

    public static PressRow Of(Dictionary<string, object?> row) =>
        new((double?)row["temperature"], (double?)row["vibration"], (double?)row["pressure"], (double?)row["current"], $"{row["state"]}");
}
