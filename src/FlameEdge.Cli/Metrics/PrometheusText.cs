using System.Globalization;
using System.Text;
using OpenTelemetry;
using OpenTelemetry.Metrics;

namespace FlameEdge.Cli.Metrics;

/// <summary>
/// Writes metrics in the text format of Prometheus, version 0.0.4, under the names that OpenTelemetry's own exporters give them.
/// </summary>
/// <seealso href="https://prometheus.io/docs/instrumenting/exposition_formats/">Exposition formats</seealso>
/// <seealso href="https://opentelemetry.io/docs/specs/otel/compatibility/prometheus_and_openmetrics/">Prometheus and OpenMetrics
/// compatibility</seealso>
internal sealed class PrometheusText
{
    /// <summary>The content type for the HTTP response.</summary>
    public const string ContentType = "text/plain; version=0.0.4; charset=utf-8";

    private readonly StringBuilder _text = new();

    /// <summary>Adds a metric with all its series.</summary>
    public void Add(Metric metric)
    {
        var name = NameOf(metric);
        _text.Append(
            CultureInfo.InvariantCulture,
            $"# HELP {name} {Escape(metric.Description, isLabel: false)}\n# TYPE {name} {TypeOf(metric.MetricType)}\n"
        );
        foreach (ref readonly var point in metric.GetMetricPoints())
        {
            var labels = LabelsOf(point.Tags);
            switch (metric.MetricType)
            {
                case MetricType.Histogram:
                    AddHistogram(name, labels, in point);
                    break;
                case MetricType.LongSum or MetricType.LongSumNonMonotonic:
                    AddLine(name, labels, point.GetSumLong());
                    break;
                case MetricType.DoubleSum or MetricType.DoubleSumNonMonotonic:
                    AddLine(name, labels, point.GetSumDouble());
                    break;
                case MetricType.LongGauge:
                    AddLine(name, labels, point.GetGaugeLastValueLong());
                    break;
                default:
                    AddLine(name, labels, point.GetGaugeLastValueDouble());
                    break;
            }
        }
    }

    /// <inheritdoc/>
    public override string ToString() => _text.ToString();

    /// <summary>The metric's name in Prometheus. The unit is appended, and a counter ends with <c>_total</c>.</summary>
    private static string NameOf(Metric metric)
    {
        var isCounter = metric.MetricType is MetricType.LongSum or MetricType.DoubleSum;
        var unit = metric.Unit switch
        {
            "s" => "_seconds",
            "By" => "_bytes",
            "Cel" => "_celsius",
            "1" when !isCounter => "_ratio",
            _ => string.Empty, // A unit in braces only names what is counted.
        };
        return $"{NameOf(metric.Name)}{unit}{(isCounter ? "_total" : string.Empty)}";
    }

    private static string NameOf(string name) => string.Create(name.Length, name, static (letters, from) =>
        {
            for (var i = 0; i < letters.Length; i++)
            {
                letters[i] = char.IsAsciiLetterOrDigit(from[i]) ? from[i] : '_';
            }
        });

    private static string TypeOf(MetricType type) =>
        type switch
        {
            MetricType.Histogram => "histogram",
            MetricType.LongSum or MetricType.DoubleSum => "counter",
            _ => "gauge",
        };

    private static string LabelsOf(ReadOnlyTagCollection tags)
    {
        var labels = new StringBuilder();
        foreach (var (name, value) in tags)
        {
            labels.Append(
                CultureInfo.InvariantCulture,
                $"{(labels.Length > 0 ? "," : string.Empty)}{NameOf(name)}=\"{Escape(Convert.ToString(value, CultureInfo.InvariantCulture), isLabel: true)}\""
            );
        }

        return labels.ToString();
    }

    private static string Escape(string? value, bool isLabel)
    {
        var escaped = (value ?? string.Empty)
            .Replace("\\", "\\\\", StringComparison.Ordinal)
            .Replace("\n", "\\n", StringComparison.Ordinal);
        return isLabel ? escaped.Replace("\"", "\\\"", StringComparison.Ordinal) : escaped;
    }

    private void AddHistogram(string name, string labels, ref readonly MetricPoint point)
    {
        var sum = 0L;
        var before = labels.Length > 0 ? labels + "," : labels;
        foreach (var bucket in point.GetHistogramBuckets())
        {
            sum += bucket.BucketCount;
            AddLine($"{name}_bucket", $"{before}le=\"{NumberOf(bucket.ExplicitBound)}\"", sum);
        }

        AddLine($"{name}_sum", labels, point.GetHistogramSum());
        AddLine($"{name}_count", labels, point.GetHistogramCount());
    }

    private void AddLine(string name, string labels, double value) =>
        _text.Append(name).Append(labels.Length > 0 ? $"{{{labels}}}" : string.Empty).Append(' ').Append(NumberOf(value)).Append('\n');

    private static string NumberOf(double value) =>
        double.IsPositiveInfinity(value) ? "+Inf"
        : double.IsNegativeInfinity(value) ? "-Inf"
        : value.ToString("R", CultureInfo.InvariantCulture);
}
