using MQTTnet.Adapter;
using MQTTnet.Diagnostics.Logger;
using MQTTnet.Server;

namespace FlameEdge.Mqtt;

/// <summary>Assigns ids to MQTT 3.1.1 clients that connect without one, as many tools do. The server library would refuse them.</summary>
internal sealed class GuestListener(IMqttServerAdapter listener, RetainedTurns turns) : IMqttServerAdapter
{
    public Func<IMqttChannelAdapter, Task>? ClientHandler
    {
        get;
        set
        {
            field = value;
            listener.ClientHandler = value is null ? null : client => ServeAsync(new(client, turns), value);
        }
    }

    /// <summary>Returns a random client id that no agent has.</summary>
    public static string NewName() => $"guest-{Guid.NewGuid():n}";

    public Task StartAsync(MqttServerOptions options, IMqttNetLogger logger) => listener.StartAsync(options, logger);

    public Task StopAsync() => listener.StopAsync();

    public void Dispose() => listener.Dispose();

    private static async Task ServeAsync(GuestChannel guest, Func<IMqttChannelAdapter, Task> serve)
    {
        try
        {
            await serve(guest);
        }
        finally
        {
            guest.LeaveTurn();
        }
    }
}
