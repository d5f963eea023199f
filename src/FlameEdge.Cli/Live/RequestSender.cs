using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Client.Devices;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Live;

/// <summary>Sends the user's answers and commands to monitors, and reports the results.</summary>
/// <param name="live">Publishes the requests.</param>
/// <param name="bulletin">Delivers the events in which agents report refused requests.</param>
internal sealed class RequestSender(ILiveBoard live, IBulletin bulletin)
{
    private const int Capacity = 16;
    private readonly Channel<DeviceRequest> _requests = Queues.DropNewest<DeviceRequest>(Capacity, "requests");
    private readonly ConcurrentDictionary<string, DeviceReading> _asked = new(StringComparer.Ordinal);

    /// <summary>Queues a request. If the queue fills up while the broker is unreachable, the newest requests are dropped.</summary>
    public void Send(DeviceRequest request) => _requests.Writer.TryWrite(request);

    /// <summary>Sends the queued requests until cancelled, and yields a line for each.</summary>
    public async IAsyncEnumerable<string> SentAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await foreach (var request in _requests.Reader.ReadAllAsync(cancellationToken))
        {
            _asked[live.TextOf(request.Topic)] = request.Device;
            yield return $"{PlainText.Of(request.Device.Name)}: {await SendAsync(request, cancellationToken)}";
        }
    }

    /// <summary>
    /// Yields a line for each request that an agent refuses, until cancelled. Users who may not read the events get no lines.
    /// </summary>
    public async IAsyncEnumerable<string> RefusedAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await foreach (var notice in bulletin.WatchAsync(BulletinTopic.AnyOfFleet(BulletinKind.Event), cancellationToken))
        {
            if (
                FleetJson.Read(notice.Json.Span, FleetJson.Default.JsonObject) is { } report
                && $"{report["event"]}" == "refused"
                && _asked.TryGetValue($"{report["topic"]}", out var device)
            )
            {
                yield return PlainText.Of($"{device.Name}: refused by {device.Id.Agent}: {report["why"]}");
            }
        }
    }

    private async Task<string> SendAsync(DeviceRequest request, CancellationToken cancellationToken)
    {
        try
        {
            var state = request.Device.State?.Value;
            await new RequestDelivery(live, TimeProvider.System).SendAsync(request.Topic, state, request.Text, cancellationToken);
            var later = $"; {request.Device.Id.Agent} is offline, and the broker keeps it, by default for 1 h";
            return $"'{PlainText.Of(request.Words)}' is sent{(request.Device.IsLost && state?.Cluster is not true ? later : string.Empty)}";
        }
        catch (ChannelException exception)
        {
            return $"'{PlainText.Of(request.Words)}' cannot be sent: {PlainText.Of(exception.Message)}";
        }
    }
}
