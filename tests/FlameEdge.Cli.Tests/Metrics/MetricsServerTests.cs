using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Net;
using System.Net.Sockets;
using FlameEdge.Cli.Metrics;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Cli.Tests.Metrics;

/// <summary>What programs on this machine read of a controller. The figures come from a meter of the same name as the real one.</summary>
[Trait("group", "broker")]
public sealed class MetricsServerTests
{
    private const string Promtool = "/usr/bin/promtool";

    [Fact]
    public async Task Only_local_names_get_an_answer_and_health_has_its_own()
    {
        var isWell = true;
        var port = FreePort.Find();
        await using var server = new MetricsServer(port) { IsLive = () => isWell };
        using var client = new HttpClient { BaseAddress = new($"http://127.0.0.1:{port}") };

        Assert.Equal(HttpStatusCode.OK, await GetAsync("/metrics", "localhost"));
        Assert.Equal(HttpStatusCode.OK, await GetAsync("/metrics", "127.0.0.1"));
        Assert.Equal(HttpStatusCode.NotFound, await GetAsync("/metrics", "flame-edge.example"));
        Assert.Equal(HttpStatusCode.NotFound, await GetAsync("/", "localhost"));
        Assert.Equal(HttpStatusCode.OK, await GetAsync("/health/live", "localhost"));
        isWell = false;
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await GetAsync("/health/live", "localhost"));
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await GetAsync("/health/ready", "localhost"));
        server.IsReady = () => true;
        Assert.Equal(HttpStatusCode.OK, await GetAsync("/health/ready", "localhost"));

        async Task<HttpStatusCode> GetAsync(string path, string host)
        {
            // On a connection of its own: behind a refused name, .NET's listener may answer the next request with nothing.
            using var request = new HttpRequestMessage(HttpMethod.Get, path)
            {
                Headers = { Host = $"{host}:{port}", ConnectionClose = true },
            };
            using var answer = await client.SendAsync(request, TestContext.Current.CancellationToken);
            return answer.StatusCode;
        }
    }

    [Fact]
    public async Task A_name_and_a_value_of_each_kind_are_written_as_Prometheus_wants_them()
    {
        using var meter = new Meter("FlameEdge");
        var text = await ReadAsync(meter);

        Assert.Contains(
            "# TYPE example_io_bytes_total counter\nexample_io_bytes_total{example_name=\"a \\\"b\\\" \\\\ \\n\"} 5\n",
            text,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "# HELP example_share_ratio A share.\n# TYPE example_share_ratio gauge\nexample_share_ratio 0.25\n",
            text,
            StringComparison.Ordinal
        );
        Assert.Contains("example_things 7\n", text, StringComparison.Ordinal);
        Assert.Contains(
            """
            example_wait_seconds_bucket{le="1"} 1
            example_wait_seconds_bucket{le="10"} 2
            example_wait_seconds_bucket{le="+Inf"} 3
            example_wait_seconds_sum 102.5
            example_wait_seconds_count 3

            """.ReplaceLineEndings("\n"),
            text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    [Trait("group", "all")]
    public async Task Prometheus_own_checker_reads_the_text()
    {
        Assert.SkipUnless(File.Exists(Promtool), "promtool is not installed (run ./test setup)");
        using var meter = new Meter("FlameEdge");

        using var checker = Process.Start(
            new ProcessStartInfo(Promtool, "check metrics")
            {
                UseShellExecute = false,
                RedirectStandardInput = true,
                RedirectStandardError = true,
                RedirectStandardOutput = true,
            }
        )!;
        await checker.StandardInput.WriteAsync(await ReadAsync(meter));
        checker.StandardInput.Close();
        var said =
            await checker.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken)
            + await checker.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);

        await checker.WaitForExitAsync(TestContext.Current.CancellationToken);

        // It ends with 3 if it has only advice on names, and with 1 if it cannot read the text.
        Assert.Equal(said.Length == 0 ? 0 : 3, checker.ExitCode);

        // OpenTelemetry's names for counts end like this.
        Assert.All(said.Split('\n', StringSplitOptions.RemoveEmptyEntries), line =>
            Assert.EndsWith("should not have \"_count\" suffix", line, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_series_that_is_no_longer_observed_ends()
    {
        using var meter = new Meter("FlameEdge");
        string[] agents = ["a", "b"];
        meter.CreateObservableGauge("example.up", () =>
            agents.Select(agent => new Measurement<int>(1, new KeyValuePair<string, object?>("agent", agent)))
        );
        var port = FreePort.Find();
        await using var server = new MetricsServer(port);
        using var client = new HttpClient();

        Assert.Contains(
            "example_up{agent=\"b\"} 1\n",
            await client.GetStringAsync($"http://localhost:{port}/metrics", TestContext.Current.CancellationToken),
            StringComparison.Ordinal
        );
        agents = ["a"];
        var text = await client.GetStringAsync($"http://localhost:{port}/metrics", TestContext.Current.CancellationToken);

        Assert.Contains("example_up{agent=\"a\"} 1\n", text, StringComparison.Ordinal);
        Assert.DoesNotContain("example_up{agent=\"b\"}", text, StringComparison.Ordinal);
    }

    private static async Task<string> ReadAsync(Meter meter)
    {
        var port = FreePort.Find();
        await using var server = new MetricsServer(port);
        var sent = meter.CreateCounter<long>("example.io", "By", "Bytes.");
        sent.Add(5, new KeyValuePair<string, object?>("example.name", "a \"b\" \\ \n"));
        meter.CreateGauge<double>("example.share", "1", "A share.").Record(0.25);
        meter.CreateUpDownCounter<int>("example.things", "{thing}", "Things.").Add(7);
        var wait = meter.CreateHistogram(
            "example.wait",
            "s",
            "Waiting.",
            tags: null,
            new InstrumentAdvice<double> { HistogramBucketBoundaries = [1, 10] }
        );
        Array.ForEach([0.5, 2, 100], value => wait.Record(value));
        using var client = new HttpClient();
        return await client.GetStringAsync($"http://localhost:{port}/metrics", TestContext.Current.CancellationToken);
    }
}
