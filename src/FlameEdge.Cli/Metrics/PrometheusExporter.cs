using OpenTelemetry;
using OpenTelemetry.Metrics;

namespace FlameEdge.Cli.Metrics;

/// <summary>Gives the present figures to whoever asks. OpenTelemetry's own exporter for Prometheus is a prerelease that is made for development only.</summary>
[ExportModes(ExportModes.Pull)]
internal sealed class PrometheusExporter : BaseExporter<Metric>, IPullMetricExporter
{
    private readonly Lock _gate = new();
    private string _text = string.Empty;

    /// <inheritdoc/>
    public Func<int, bool>? Collect { get; set; }

    /// <summary>The figures of now.</summary>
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
