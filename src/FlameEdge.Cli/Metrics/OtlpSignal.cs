using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using OpenTelemetry.Exporter;

namespace FlameEdge.Cli.Metrics;

/// <summary>Applies the variables of one signal, such as <c>OTEL_EXPORTER_OTLP_TRACES_HEADERS</c>, in place of the general ones.</summary>
/// <remarks>
/// OpenTelemetry's exporter for a single signal reads only the general variables. Its exporter for all signals cannot leave a signal out.
/// </remarks>
internal sealed class OtlpSignal
{
    private const string General = "OTEL_EXPORTER_OTLP_";
    private const string Endpoint = "ENDPOINT";
    private static readonly string[] s_settings = [Endpoint, "PROTOCOL", "HEADERS", "TIMEOUT", "COMPRESSION"];
    private readonly string _own;

    private OtlpSignal(string signal) => _own = $"{General}{signal}_";

    /// <summary>Reads <c>METRICS</c> or <c>TRACES</c>. Returns null if the signal is turned off or has no address.</summary>
    public static OtlpSignal? Read(string name)
    {
        var signal = new OtlpSignal(name);
        var isOff = string.Equals(Variable($"OTEL_{name}_EXPORTER"), "none", StringComparison.OrdinalIgnoreCase);
        return isOff || signal.ValueOf(Endpoint) is null ? null : signal;
    }

    public void AddTo(IServiceCollection services) =>
        services.AddSingleton<IConfiguration>(_ =>
            new ConfigurationBuilder()
                .AddEnvironmentVariables()
                .AddInMemoryCollection(s_settings.Select(setting => KeyValuePair.Create(General + setting, ValueOf(setting))))
                .Build()
        );

    /// <summary>Applies the signal's own address unchanged. Only the general address gets a path appended.</summary>
    public void Configure(OtlpExporterOptions options)
    {
        if (Uri.TryCreate(Variable(_own + Endpoint), UriKind.Absolute, out var address))
        {
            options.Endpoint = address;
        }
    }

    private static string? Variable(string name) =>
        Environment.GetEnvironmentVariable(name)?.Trim() is { Length: > 0 } value ? value : null;

    private string? ValueOf(string setting) => Variable(_own + setting) ?? Variable(General + setting);
}
