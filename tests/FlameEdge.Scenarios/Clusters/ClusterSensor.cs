using System.Text;
using FlameEdge.Mqtt;
using FlameEdge.Scenarios.Kill;
using FlameEdge.Testing;

namespace FlameEdge.Scenarios.Clusters;

/// <summary>A sensor that changes its node as agents do, and a person who looks at its monitor.</summary>
internal sealed class ClusterSensor : IAsyncDisposable
{
    /// <summary>What an agent needs to watch it.</summary>
    public const string Configuration = """
        {
          "telemetry": [{ "name": "hall", "filter": "plant/+", "deviceLevel": 1, "fields": ["load"], "window": { "samples": 2 } }],
          "monitors": [{ "dataset": "hall" }]
        }
        """;

    /// <summary>Its name, in its topic and at the broker.</summary>
    public const string Name = "press";

    /// <summary>The prefix of its life sign. A sensor has no rights below that of the fleet.</summary>
    public const string Prefix = "outside";

    private static readonly TimeSpan s_period = TimeSpan.FromMilliseconds(250);

    private readonly CancellationTokenSource _stopping = new();
    private readonly MqttSession _session;
    private readonly FlameEdgeClient _person;
    private readonly Task _sending;

    private ClusterSensor(MqttSession session, FlameEdgeClient person)
    {
        _session = session;
        _person = person;
        _sending = SendAsync(_stopping.Token);
    }

    public static async Task<ClusterSensor> StartAsync(Func<string, MqttOptions> optionsOf)
    {
        var sensor = optionsOf(Name);
        sensor.Prefix = Prefix;
        var person = new FlameEdgeClientOptions
        {
            Mqtt = optionsOf("person"),
            Name = "person",
            Timeout = Eventually.Limit,
        };
        return new(await MqttSession.ConnectAsync(sensor, new(Name)), new(person));
    }

    /// <summary>The device as its agent shows it.</summary>
    public async Task<LiveDevice> DeviceAsync(Func<LiveDevice, bool> fits)
    {
        using var bound = new CancellationTokenSource(Eventually.Limit);
        return await _person.WatchAsync(bound.Token).FirstAsync(device => device.Id == Name && fits(device), bound.Token);
    }

    /// <summary>Waits for a window after the present, and returns the longest time without one since a moment.</summary>
    public async Task<TimeSpan> LongestGapAsync(DateTimeOffset since)
    {
        var device = await DeviceAsync(static _ => true);
        var now = TimeProvider.System.GetUtcNow();
        var ends = await Eventually.ValueAsync(
            async () =>
                await _person
                    .ReadHistoryAsync(device, TimeProvider.System.GetUtcNow() - since + TimeSpan.FromSeconds(1))
                    .Select(static window => window.Time)
                    .Where(end => end > since)
                    .ToListAsync(),
            found => _sending.IsFaulted || found.Exists(end => end > now)
        );
        Assert.Null(_sending.Exception);
        return ends.Prepend(since).Zip(ends, static (before, end) => end - before).Max();
    }

    /// <summary>Sends the command <c>test</c>, and waits for its alarm.</summary>
    public async Task TestAsync()
    {
        var device = await DeviceAsync(static _ => true);

        // The watch begins before the command, because the alarm is soon over.
        var alarm = DeviceAsync(static device => device.Alarm?.Kind == "test");
        await _person.CommandAsync(device, "test");
        await alarm;
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _sending.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        await _person.DisposeAsync();
        await _session.DisposeAsync();
        _stopping.Dispose();
    }

    private async Task SendAsync(CancellationToken stopping)
    {
        for (var count = 0; ; count++)
        {
            await _session.PublishAsync($"plant/{Name}", Encoding.UTF8.GetBytes($$"""{"load":{{count % 7}}}"""), retain: false, stopping);
            await KillCycle.MomentAsync(s_period).WaitAsync(stopping);
        }
    }
}
