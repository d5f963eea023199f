using System.Diagnostics;
using System.Globalization;
using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Live;
using FlameEdge.Mqtt;
using FlameEdge.Topology;
using MQTTnet;

namespace FlameEdge.Benchmarks.Live;

/// <summary>Sensors' messages for an agent with monitors: how soon it says what they show, and how many it reads.</summary>
internal static class LiveLoad
{
    private const int Devices = 25;
    private static readonly TimeSpan s_burst = TimeSpan.FromMilliseconds(10);
    private static readonly AgentId s_agent = new("line");

    /// <summary>Changes what a device shows after a quiet second each time, and writes the time until its state says so.</summary>
    public static async Task AnswerAsync(string broker, int count, TextWriter output)
    {
        using var bound = new CancellationTokenSource(TimeSpan.FromSeconds(30 + (count * 3)));
        await using var session = await ConnectAsync(broker, bound.Token);
        using var sensor = await SensorAsync(broker, bound.Token);
        var states = session.Live.WatchAsync(s_agent, [LiveKind.State], bound.Token).GetAsyncEnumerator(bound.Token);
        await using (states)
        {
            var times = new List<double>();
            for (var turn = 0; turn <= count; turn++)
            {
                var (window, name) = turn % 2 == 0 ? ("0,1,3,4", "low") : ("100,101,103,104", "high");
                await Task.Delay(TimeSpan.FromSeconds(1.2), TimeProvider.System, bound.Token);
                var start = Stopwatch.GetTimestamp();
                await sensor.PublishStringAsync("first/device-0/data", $"{{\"x\":[{window}]}}", cancellationToken: bound.Token);
                while (
                    await states.MoveNextAsync()
                    && JsonSerializer.Deserialize(states.Current.Payload.Span, LiveJson.Default.LiveState)?.Class != name
                )
                {
                    // An earlier one.
                }

                times.Add(Stopwatch.GetElapsedTime(start).TotalMilliseconds);
            }

            // The first one found nothing warm.
            double[] sorted = [.. times.Skip(1).Order()];
            output.WriteLine(
                string.Create(CultureInfo.InvariantCulture, $"{sorted[sorted.Length / 2]:0.0} {sorted[(int)(sorted.Length * 0.99)]:0.0}")
            );
        }
    }

    /// <summary>
    /// Sends messages to both datasets at an even rate, and writes how many were sent, how many the agent has read, and the seconds of
    /// processor time that it took.
    /// </summary>
    public static async Task SendAsync(string broker, int process, int rate, int seconds, TextWriter output)
    {
        // The agent tells its figures once a minute, and three times until they are known to be the last.
        using var bound = new CancellationTokenSource(TimeSpan.FromSeconds(300 + (seconds * 3)));
        await using var session = await ConnectAsync(broker, bound.Token);
        var before = await ReadAsync(session, static _ => true, bound.Token);
        var used = Process.GetProcessById(process).TotalProcessorTime;
        long sent = 0;
        await Task.WhenAll(new[] { "first", "second" }.Select(dataset => SendAsync(dataset)));
        var took = Process.GetProcessById(process).TotalProcessorTime - used;

        // Figures are told at times: the last ones hold all.
        long last = -1;
        var read = await ReadAsync(session, figures => figures == last || (last = figures) < 0, bound.Token) - before;
        output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{sent} {read} {took.TotalSeconds:0.00}"));

        async Task SendAsync(string dataset)
        {
            using var sensor = await SensorAsync(broker, bound.Token);
            var start = Stopwatch.GetTimestamp();
            for (var done = 0L; done < rate / 2L * seconds; )
            {
                for (var due = (long)(Stopwatch.GetElapsedTime(start).TotalSeconds * rate / 2); done < due; done++)
                {
                    await sensor.PublishStringAsync(
                        $"{dataset}/device-{done % Devices}/data",
                        string.Create(CultureInfo.InvariantCulture, $"{{\"x\":{done % 7}}}"),
                        cancellationToken: bound.Token
                    );
                    Interlocked.Increment(ref sent);
                }

                await Task.Delay(s_burst, TimeProvider.System, bound.Token);
            }
        }
    }

    private static Task<MqttSession> ConnectAsync(string broker, CancellationToken cancellationToken) =>
        MqttSession.ConnectAsync(new MqttOptions { Broker = new Uri(broker) }, new("meter"), cancellationToken: cancellationToken);

    private static async Task<IMqttClient> SensorAsync(string broker, CancellationToken cancellationToken)
    {
        var client = new MqttClientFactory().CreateMqttClient();
        await client.ConnectAsync(new MqttClientOptionsBuilder().WithConnectionUri(broker).Build(), cancellationToken);
        return client;
    }

    // The messages of both datasets, as soon as a notice of the agent's metrics fits.
    private static async Task<long> ReadAsync(MqttSession session, Func<long, bool> fits, CancellationToken cancellationToken)
    {
        await foreach (var notice in session.Bulletin.WatchAsync(BulletinTopic.OfFleet(s_agent, BulletinKind.Metrics), cancellationToken))
        {
            if (
                FleetJson.Read(notice.Json.Span, FleetJson.Default.AgentMetrics)?.Telemetry is { Count: > 0 } telemetry
                && telemetry.Values.Sum(static figures => figures.Messages) is var sum
                && fits(sum)
            )
            {
                return sum;
            }
        }

        throw new OperationCanceledException(Encoding.UTF8.GetString("the agent tells no figures"u8));
    }
}
