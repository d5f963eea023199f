using OpenTelemetry;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace FlameEdge.Cli.Metrics;

/// <summary>Exports metrics and traces as configured by the <c>OTEL_…</c> variables. It does nothing without an address.</summary>
internal sealed class OtlpExport : IDisposable
{
    private readonly MeterProvider? _metrics;
    private readonly TracerProvider? _traces;

    private OtlpExport()
    {
        if (OtlpSignal.Read("METRICS") is { } figures)
        {
            _metrics = Sdk.CreateMeterProviderBuilder()
                .ConfigureServices(figures.AddTo)
                .ConfigureResource(Describe)
                .AddMeter("FlameEdge")
                .AddOtlpExporter(figures.Configure)
                .Build();
        }

        if (OtlpSignal.Read("TRACES") is { } spans)
        {
            _traces = Sdk.CreateTracerProviderBuilder()
                .ConfigureServices(spans.AddTo)
                .ConfigureResource(Describe)
                .AddSource("FlameEdge")
                .AddOtlpExporter(spans.Configure)
                .Build();
        }
    }

    /// <summary>Begins to send each signal that has an address.</summary>
    public static OtlpExport Start() => new();

    /// <summary>Sends the remaining metrics and traces, for a few seconds at most.</summary>
    public void Dispose()
    {
        _traces?.Dispose();
        _metrics?.Dispose();
    }

    // OTEL_SERVICE_NAME and OTEL_RESOURCE_ATTRIBUTES override this name.
    private static void Describe(ResourceBuilder resource) => resource.AddService("flame-edge").AddEnvironmentVariableDetector();
}
