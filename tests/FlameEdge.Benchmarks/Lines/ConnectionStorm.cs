using System.Runtime.InteropServices;
using FlameEdge.Channels;
using FlameEdge.Mqtt;
using FlameEdge.Topology;

namespace FlameEdge.Benchmarks.Lines;

/// <summary>
/// The connections of many agents, two each, with what an agent keeps retained. They last until the process is told to stop.
/// </summary>
internal static class ConnectionStorm
{
    private const int ConnectingAtOnce = 16;

    public static async Task RunAsync(string broker, int agents)
    {
        using var stopping = new CancellationTokenSource();
        using var signal = PosixSignalRegistration.Create(PosixSignal.SIGTERM, context =>
        {
            context.Cancel = true;
            stopping.Cancel();
        });
        var sessions = new MqttSession[agents];
        await Parallel.ForAsync(
            0,
            agents,
            new ParallelOptions { MaxDegreeOfParallelism = ConnectingAtOnce, CancellationToken = stopping.Token },
            async (index, cancellationToken) =>
            {
                var name = new AgentId($"storm-{index}");
                var options = new MqttOptions
                {
                    Broker = new Uri(broker),
                    StartTimeout = TimeSpan.FromMinutes(1),
                    PostsState = true,
                };
                sessions[index] = await MqttSession.ConnectAsync(options, name, cancellationToken: cancellationToken);
                foreach (var kind in new[] { BulletinKind.Birth, BulletinKind.State })
                {
                    await sessions[index].Bulletin.PostAsync(BulletinTopic.OfFleet(name, kind), "{}"u8.ToArray(), cancellationToken);
                }
            }
        );
        Console.WriteLine("connected");
        await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, stopping.Token)
            .ContinueWith(static _ => { }, CancellationToken.None, TaskContinuationOptions.None, TaskScheduler.Default);
        await Task.WhenAll(sessions.Select(session => session.DisposeAsync().AsTask()));
    }
}
