using System.Globalization;
using System.Net;
using System.Text;
using OpenTelemetry;
using OpenTelemetry.Metrics;

namespace FlameEdge.Cli.Metrics;

/// <summary>
/// Serves metrics and health to programs on this machine. Requests for other host names get 404, so that a web page cannot read them
/// through its own host name.
/// </summary>
internal sealed class MetricsServer : IAsyncDisposable
{
    private readonly HttpListener _listener = new();
    private readonly PrometheusExporter _exporter = new();
    private readonly BaseExportingMetricReader _reader;
    private readonly MeterProvider _metrics;
    private readonly Task _serving;

    /// <summary>Starts the HTTP listener and the collection of metrics.</summary>
    /// <exception cref="HttpListenerException">The port is taken.</exception>
    public MetricsServer(int port)
    {
        _reader = new(_exporter);
        _listener.Prefixes.Add(string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{port}/"));
        _listener.Prefixes.Add(string.Create(CultureInfo.InvariantCulture, $"http://localhost:{port}/"));
        _listener.Start();
        _metrics = Sdk.CreateMeterProviderBuilder().AddMeter("FlameEdge").AddReader(_reader).Build();
        _serving = ServeAsync();
    }

    /// <summary>Returns false if the program needs a restart.</summary>
    public Func<bool> IsLive { get; set; } = static () => true;

    /// <summary>True while the program can do its work.</summary>
    public Func<bool> IsReady { get; set; } = static () => false;

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _listener.Close();
        await _serving;
        _metrics.Dispose();
    }

    private async Task ServeAsync()
    {
        while (true)
        {
            HttpListenerContext context;
            try
            {
                context = await _listener.GetContextAsync();
            }
            catch (Exception exception) when (exception is HttpListenerException or ObjectDisposedException)
            {
                return; // The listener was closed.
            }

            try
            {
                Answer(context.Request, context.Response);
            }
            catch (Exception exception)
                when (exception is HttpListenerException or IOException or ObjectDisposedException or InvalidOperationException)
            {
                context.Response.Abort(); // The client has disconnected.
            }
        }
    }

    private void Answer(HttpListenerRequest request, HttpListenerResponse response)
    {
        var (status, text) = (request.HttpMethod, request.Url?.AbsolutePath) switch
        {
            ("GET", "/metrics") => (HttpStatusCode.OK, _exporter.Read()),
            ("GET", "/health/live") => Health(IsLive()),
            ("GET", "/health/ready") => Health(IsReady()),
            ("GET", _) => (HttpStatusCode.NotFound, "There are /metrics, /health/live and /health/ready.\n"),
            _ => (HttpStatusCode.MethodNotAllowed, "Use GET.\n"),
        };
        response.StatusCode = (int)status;
        response.ContentType = status == HttpStatusCode.OK ? PrometheusText.ContentType : "text/plain; charset=utf-8";
        response.Close(Encoding.UTF8.GetBytes(text), willBlock: false);
    }

    private static (HttpStatusCode Status, string Text) Health(bool isWell) =>
        isWell ? (HttpStatusCode.OK, "ok\n") : (HttpStatusCode.ServiceUnavailable, "no\n");
}
