using PuppeteerSharp;
using PuppeteerSharp.Transport;

namespace FlameEdge.View.Tests.Browsing;

/// <summary>The connection to Chromium, without its answers to commands for a tab that is closed already.</summary>
/// <remarks>
/// Such an answer has the command's number, but no tab. Each tab numbers its commands from 1,
/// so PuppeteerSharp would fail the command with that number in the tab of another test.
/// </remarks>
internal sealed class BrowserTransport : IConnectionTransport
{
    private readonly IConnectionTransport _inner;

    private BrowserTransport(IConnectionTransport inner)
    {
        _inner = inner;
        inner.Closed += (_, reason) => Closed?.Invoke(this, reason);
        inner.MessageReceived += Forward;
    }

    public event EventHandler<TransportClosedEventArgs>? Closed;

    public event EventHandler<MessageReceivedEventArgs>? MessageReceived;

    public bool IsClosed => _inner.IsClosed;

    private static ReadOnlySpan<byte> UnknownTab => "\"message\":\"Session with given id not found"u8;

    public static async Task<IConnectionTransport> OpenAsync(Uri url, IConnectionOptions options, CancellationToken cancellationToken) =>
        new BrowserTransport(await WebSocketTransport.DefaultTransportFactory(url, options, cancellationToken));

    public Task SendAsync(byte[] message) => _inner.SendAsync(message);

    public void StopReading() => _inner.StopReading();

    public void Dispose() => _inner.Dispose();

    private void Forward(object? sender, MessageReceivedEventArgs received)
    {
        if (received.Message.AsSpan().IndexOf(UnknownTab) < 0)
        {
            MessageReceived?.Invoke(this, received);
        }
    }
}
