namespace FlameEdge.Telemetry.Collecting;

/// <summary>Stored rows of one form that do not fit a dataset's present settings.</summary>
/// <param name="Id">The number of the change that has set them aside. A later one is higher.</param>
internal sealed record RowSet(long Id, TelemetryForm Form, int Count);
