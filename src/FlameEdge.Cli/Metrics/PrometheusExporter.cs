using OpenTelemetry;
using OpenTelemetry.Metrics;

namespace FlameEdge.Cli.Metrics;

/// <summary>Returns the current metrics on request. OpenTelemetry's own Prometheus exporter is a prerelease for development only.</summary>
[ExportModes(ExportModes.Pull)]
internal sealed class PrometheusExporter : BaseExporter<Metric>, IPullMetricExporter
{
    private readonly Lock _gate = new();
    private string _text = string.Empty;

    /// <inheritdoc/>
    public Func<int, bool>? Collect { get; set; }

    /// <summary>Collects the current metrics as text.</summary>
    public string Read()
    {
        lock (_gate)
        {
            _text = string.Empty;
            Collect?.Invoke(Timeout.Infinite);
            return _text;
        }
    }

    /// <inheritdoc/>
    public override ExportResult Export(in Batch<Metric> batch)
    {
        var written = new PrometheusText();
        foreach (var metric in batch)
        {
            written.Add(metric);
        }

        _text = written.ToString();
        return ExportResult.Success;
    }
}
