using System.Collections.Concurrent;
using System.Net;
using System.Text;
using FlameEdge.Cli.Tests.BadInput;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Cli.Tests.Metrics;

/// <summary>What the tool sends to OpenTelemetry, in a process of its own: its environment says where.</summary>
[Trait("group", "all")]
public sealed class OtlpExportTests
{
    [Fact]
    public async Task A_run_sends_its_rounds_as_metrics_and_as_traces()
    {
        var received = await RunAsync("OTEL_EXPORTER_OTLP_ENDPOINT=URL", "OTEL_SERVICE_NAME=hall-3");

        Assert.Contains("flameedge.round.duration", received["/v1/metrics"], StringComparison.Ordinal);
        Assert.Contains("hall-3", received["/v1/metrics"], StringComparison.Ordinal);
        Assert.Contains("flameedge.worker.name", received["/v1/traces"], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/own", "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT=URL/own")]
    [InlineData("/own /v1/metrics", "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT=URL/own", "OTEL_EXPORTER_OTLP_ENDPOINT=URL")]
    [InlineData("/v1/traces", "OTEL_EXPORTER_OTLP_ENDPOINT=URL", "OTEL_METRICS_EXPORTER=none")]
    [InlineData("/v1/metrics /v1/traces7", "OTEL_EXPORTER_OTLP_ENDPOINT=URL", "OTEL_EXPORTER_OTLP_TRACES_HEADERS=hall=7")]
    public async Task Each_signal_follows_its_own_variables(string paths, params string[] variables) =>
        Assert.Equal(paths.Split(' '), (await RunAsync(variables)).Keys.Order(StringComparer.Ordinal));

    // The bodies by their path and their header "hall".
    private static async Task<ConcurrentDictionary<string, string>> RunAsync(params string[] variables)
    {
        var received = new ConcurrentDictionary<string, string>(StringComparer.Ordinal);
        var port = FreePort.Find();
        using var collector = new HttpListener();
        collector.Prefixes.Add($"http://127.0.0.1:{port}/");
        collector.Start();
        var collecting = CollectAsync();
        using var bench = new Bench();

        await using var run = RunningProgram.Start(
            Path.Combine(AppContext.BaseDirectory, "flame-edge.dll"),
            ["run", bench["job.yaml"], "--out", bench.Out, "--format", "json", "--set", "backend=memory"],
            environment =>
            {
                environment["OTEL_EXPORTER_OTLP_PROTOCOL"] = "http/protobuf";
                foreach (var parts in variables.Select(static variable => variable.Split('=', 2)))
                {
                    environment[parts[0]] = parts[1].Replace("URL", $"http://127.0.0.1:{port}", StringComparison.Ordinal);
                }
            }
        );
        var (code, _, error) = await run.EndAsync();
        collector.Stop();
        await collecting;

        Assert.True(code == ExitCode.Ok, error);
        return received;

        async Task CollectAsync()
        {
            try
            {
                while (true)
                {
                    var context = await collector.GetContextAsync();
                    using var body = new MemoryStream();
                    await context.Request.InputStream.CopyToAsync(body);
                    received.AddOrUpdate(
                        context.Request.Url!.AbsolutePath + context.Request.Headers["hall"],
                        _ => Encoding.Latin1.GetString(body.ToArray()),
                        (_, before) => before + Encoding.Latin1.GetString(body.ToArray())
                    );
                    context.Response.Close();
                }
            }
            catch (Exception exception) when (exception is HttpListenerException or ObjectDisposedException)
            {
                // Stopped.
            }
        }
    }
}
