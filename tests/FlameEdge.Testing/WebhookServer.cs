using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace FlameEdge.Testing;

/// <summary>An HTTP server on loopback that keeps its requests. It serves one connection at a time.</summary>
public sealed class WebhookServer : IAsyncDisposable
{
    /// <summary>The secret part of <see cref="Url"/>.</summary>
    public const string Secret = "T0k3nOfThePlant";

    private static readonly UTF8Encoding s_strict = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stopping = new();
    private readonly ConcurrentQueue<WebhookRequest> _requests = [];
    private readonly Task _running;

    public WebhookServer()
    {
        _listener.Start();
        Url = new(string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{((IPEndPoint)_listener.LocalEndpoint).Port}/{Secret}"));
        _running = RunAsync();
    }

    public Uri Url { get; }

    /// <summary>The requests so far. The response to each is chosen before it appears here.</summary>
    public IReadOnlyList<WebhookRequest> Requests => [.. _requests];

    /// <summary>Makes a <see cref="Response"/>. With null the server sends nothing until the client gives up.</summary>
    public Func<WebhookRequest, string?> Respond { get; set; } = static _ => Response(200);

    /// <summary>The text of a response. Each header ends with CR LF.</summary>
    public static string Response(int status, string body = "", string headers = "") =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"HTTP/1.1 {status} Any\r\nConnection: close\r\nContent-Length: {Encoding.UTF8.GetByteCount(body)}\r\n{headers}\r\n{body}"
        );

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _running;
        _listener.Dispose();
        _stopping.Dispose();
    }

    private async Task RunAsync()
    {
        while (!_stopping.IsCancellationRequested)
        {
            try
            {
                using var client = await _listener.AcceptTcpClientAsync(_stopping.Token);
                await ServeAsync(client.GetStream());
            }
            catch (Exception error) when (error is IOException or OperationCanceledException)
            {
                // The client has gone, or the test is over.
            }
        }
    }

    private async Task ServeAsync(NetworkStream stream)
    {
        // Latin-1 makes one character of each byte.
        using var reader = new StreamReader(stream, Encoding.Latin1, leaveOpen: true);
        if ((await reader.ReadLineAsync(_stopping.Token))?.Split(' ') is not [var method, var path, _])
        {
            return;
        }

        var headers = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        while ((await reader.ReadLineAsync(_stopping.Token))?.Split(": ", 2) is [var name, var value])
        {
            headers[name] = value;
        }

        var body = new char[int.Parse(headers.GetValueOrDefault("Content-Length", "0"), CultureInfo.InvariantCulture)];
        if (body.Length > 0 && await reader.ReadBlockAsync(body, _stopping.Token) < body.Length)
        {
            return;
        }

        var request = new WebhookRequest(method, path, headers, s_strict.GetString(Encoding.Latin1.GetBytes(body)));
        var response = Respond(request);
        _requests.Enqueue(request);
        await stream.WriteAsync(Encoding.UTF8.GetBytes(response ?? string.Empty), _stopping.Token);
        await reader.ReadToEndAsync(_stopping.Token);
    }
}
