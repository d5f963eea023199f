using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace FlameEdge.Testing;

/// <summary>
/// Listens to the meter FlameEdge, as OpenTelemetry does. Tests that run at the same time are heard too: choose by a name of your own.
/// </summary>
public sealed class MetricsProbe : IDisposable
{
    private readonly MeterListener _listener = new();
    private readonly ConcurrentQueue<Measured> _heard = new();

    public MetricsProbe()
    {
        _listener.InstrumentPublished = (instrument, all) =>
        {
            if (instrument.Meter.Name == "FlameEdge")
            {
                Instruments[instrument.Name] = instrument;
                all.EnableMeasurementEvents(instrument);
            }
        };
        _listener.SetMeasurementEventCallback<int>((instrument, value, tags, _) => Take(instrument, value, tags));
        _listener.SetMeasurementEventCallback<long>((instrument, value, tags, _) => Take(instrument, value, tags));
        _listener.SetMeasurementEventCallback<double>((instrument, value, tags, _) => Take(instrument, value, tags));
        _listener.Start();
    }

    /// <summary>The instruments that exist so far, by name.</summary>
    public ConcurrentDictionary<string, Instrument> Instruments { get; } = new(StringComparer.Ordinal);

    /// <summary>What was measured so far with this tag; observed figures are those of now, and come last.</summary>
    public IReadOnlyList<Measured> Read(string instrument, string tag, string value)
    {
        _listener.RecordObservableInstruments();
        return [.. _heard.Where(one => one.Instrument == instrument && one.Tags.Contains($"{tag}={value}"))];
    }

    public void Dispose() => _listener.Dispose();

    private void Take(Instrument instrument, double value, ReadOnlySpan<KeyValuePair<string, object?>> tags) =>
        _heard.Enqueue(new(instrument.Name, value, [.. tags.ToArray().Select(tag => $"{tag.Key}={tag.Value}")]));

    /// <summary>A measurement; its tags as <c>name=value</c>.</summary>
    public sealed record Measured(string Instrument, double Value, IReadOnlyList<string> Tags);
}
