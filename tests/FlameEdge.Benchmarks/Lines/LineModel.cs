using System.Buffers;
using System.Diagnostics;
using System.Globalization;
using FlameEdge.Channels;
using FlameEdge.Mqtt;
using FlameEdge.Topology;

namespace FlameEdge.Benchmarks.Lines;

/// <summary>A model that goes from a device to a hub and back, over whatever line lies between the two.</summary>
internal static class LineModel
{
    private static readonly TimeSpan s_bound = TimeSpan.FromMinutes(20);
    private static readonly (WorkerId Worker, AgentId Agent, RoleName Role) s_hub = (new("aggregator_0"), new("hub"), new("aggregator"));
    private static readonly (WorkerId Worker, AgentId Agent, RoleName Role) s_device = (new("trainer_0"), new("device"), new("trainer"));

    /// <summary>Waits for a model and sends it back.</summary>
    public static async Task AnswerAsync(string broker)
    {
        using var bound = new CancellationTokenSource(s_bound);
        var losses = new LossCounter();
        await using var session = await ConnectAsync(broker, s_hub.Agent, losses, bound.Token);
        await using var backend = new MqttChannelBackend(session);
        var channel = await backend.OpenAsync(EndOf(s_hub, s_device), bound.Token);
        await channel.JoinAsync(new PeerCard(0), bound.Token);
        var model = await ReceiveAsync(channel, bound.Token);
        await SendAsync("down", channel, s_device.Worker, model, losses, bound.Token);
    }

    /// <summary>Sends a model and waits for it to come back.</summary>
    public static async Task SendAsync(string broker, int bytes)
    {
        using var bound = new CancellationTokenSource(s_bound);
        var losses = new LossCounter();
        await using var session = await ConnectAsync(broker, s_device.Agent, losses, bound.Token);
        await using var backend = new MqttChannelBackend(session);
        var channel = await backend.OpenAsync(EndOf(s_device, s_hub), bound.Token);
        await channel.JoinAsync(new PeerCard(1), bound.Token);
        while (channel.Peers.Count == 0)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, bound.Token);
        }

        var model = new byte[bytes];
        new Random(1).NextBytes(model);
        await SendAsync("up", channel, s_hub.Worker, model, losses, bound.Token);
        await ReceiveAsync(channel, bound.Token);

        // The hub leaves when it knows that all has arrived.
        while (channel.Peers.Count > 0)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, bound.Token);
        }

        Console.WriteLine($"losses {losses.Losses}");
    }

    private static Task<MqttSession> ConnectAsync(string broker, AgentId agent, LossCounter losses, CancellationToken cancellationToken) =>
        MqttSession.ConnectAsync(
            new MqttOptions { Broker = new Uri(broker), StartTimeout = TimeSpan.FromMinutes(1) },
            agent,
            loggers: losses,
            cancellationToken: cancellationToken
        );

    private static async Task SendAsync(
        string way,
        IChannel channel,
        WorkerId to,
        ReadOnlyMemory<byte> model,
        LossCounter losses,
        CancellationToken cancellationToken
    )
    {
        var start = Stopwatch.GetTimestamp();
        await channel.SendAsync(
            to,
            new Message
            {
                Kind = MessageKind.Update,
                Round = 1,
                Body = new ReadOnlySequence<byte>(model),
            },
            cancellationToken
        );
        Console.WriteLine(
            string.Create(CultureInfo.InvariantCulture, $"{way} {Stopwatch.GetElapsedTime(start).TotalSeconds:0.0} {losses.Losses}")
        );
    }

    private static async Task<byte[]> ReceiveAsync(IChannel channel, CancellationToken cancellationToken)
    {
        await foreach (var happened in channel.ReceiveAsync(cancellationToken))
        {
            if (happened is MessageArrived arrived)
            {
                using (arrived)
                {
                    return arrived.Message.Body.ToArray();
                }
            }
        }

        throw new InvalidOperationException("the channel was closed before a model came");
    }

    private static ChannelEndpoint EndOf(
        (WorkerId Worker, AgentId Agent, RoleName Role) self,
        (WorkerId Worker, AgentId Agent, RoleName Role) other
    ) =>
        new()
        {
            Job = new JobId("line"),
            Channel = new ChannelName("models"),
            Group = GroupName.Default,
            Self = self.Worker,
            Agent = self.Agent,
            Role = self.Role,
            OtherRole = other.Role,
            Placement = new Dictionary<WorkerId, AgentId> { [other.Worker] = other.Agent },
            Incarnation = 1,
        };
}
