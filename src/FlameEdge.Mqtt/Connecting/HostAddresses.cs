using System.Net;
using MQTTnet;

namespace FlameEdge.Mqtt.Connecting;

/// <summary>Tries a host's addresses one by one after an attempt without an answer. Not thread-safe.</summary>
/// <remarks>The system tries them in one order. An IPv6 address that swallows packets would use up the time of every attempt.</remarks>
/// <param name="resolve">Finds the addresses of a host's name, in the system's order.</param>
internal sealed class HostAddresses(Func<string, CancellationToken, Task<IPAddress[]>> resolve)
{
    private int _unanswered;

    /// <summary>Puts the next address in place of the host's name. TLS still checks the name.</summary>
    public async Task ChooseAsync(MqttClientOptions client, CancellationToken cancellationToken)
    {
        if (_unanswered > 0 && client.ChannelOptions is MqttClientTcpOptions { RemoteEndpoint: DnsEndPoint host } tcp)
        {
            // The system's order ends with the IPv4 addresses.
            if (await resolve(host.Host, cancellationToken) is { Length: > 1 } all)
            {
                tcp.RemoteEndpoint = new IPEndPoint(all[^(1 + ((_unanswered - 1) % all.Length))], host.Port);
            }
        }
    }

    /// <summary>Records a failed attempt. After a quick failure, the system chooses again.</summary>
    public void NoteFailure(bool isUnanswered) => _unanswered = isUnanswered ? _unanswered + 1 : 0;
}
