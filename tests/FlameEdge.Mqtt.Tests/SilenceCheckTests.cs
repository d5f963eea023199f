using System.Collections.Concurrent;
using System.Text;
using FlameEdge.Channels;
using FlameEdge.Mqtt.Sessions;
using FlameEdge.Testing;
using FlameEdge.Waiting;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Mqtt.Tests;

/// <summary>A tool at a simulated broker that has stored the heartbeats of two agents, a controller and another tool.</summary>
public sealed class SilenceCheckTests : IAsyncDisposable
{
    private static readonly string[] s_senders = ["gw", "quiet", "boss", "page"];

    private readonly FakeTimeProvider _time = new();
    private readonly TopicScheme _topics = new("f");
    private readonly ConcurrentDictionary<string, bool> _isInDoubt = new(StringComparer.Ordinal);
    private readonly TaskGroup _tasks = new(static error => Assert.Fail($"{error}"));
    private readonly HeldFacts _facts;
    private volatile string[] _running = ["quiet"];
    private volatile bool _isPerson;
    private int _checks;

    public SilenceCheckTests()
    {
        _facts = new(new("tool"), "t", (topic, _, isInDoubt) => _isInDoubt[((AliveTopic)topic).Agent.Value] = isInDoubt);
        _tasks.Add(new SilenceCheck(_facts, _topics, ListenAsync, static (topic, json) => new(topic, json), _time).RunAsync);
    }

    private string Unknown => string.Join(' ', s_senders.Where(name => _isInDoubt[name]));

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 1)]
    [InlineData(true, 2)]
    public async Task A_dead_agent_is_unknown_until_it_speaks_and_so_is_a_controller_that_posts_no_will(bool wasOpen, int formerSign)
    {
        if (wasOpen)
        {
            Connect(1, formerSign, isRetained: false);
        }

        Connect(wasOpen ? 2 : 1);
        Assert.Empty(Unknown);

        await PassUntilAsync(() => Unknown == "gw");
        await PassUntilAsync(() => Unknown == "gw boss");

        _running = ["quiet", "gw"];
        await PassUntilAsync(() => Unknown == "boss");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Nobody_in_a_healthy_fleet_is_unknown_also_for_a_login_that_cannot_read_metrics(bool isPerson)
    {
        _running = ["quiet", "gw"];
        _isPerson = isPerson;
        Connect(1);

        await PassUntilAsync(() => Volatile.Read(ref _checks) >= 3);

        Assert.Empty(Unknown);
    }

    public ValueTask DisposeAsync() => _tasks.DisposeAsync();

    private void Connect(int connection, int sign = 1, bool isRetained = true)
    {
        _facts.Begin(connection, wasAwayLong: false);
        var json = Encoding.UTF8.GetBytes($$"""{"session":"a","connection":{{sign}},"state":"online"}""");
        foreach (var topic in s_senders.Select(static name => $"f/fleet/{name}/alive"))
        {
            _facts.Take(_topics.Read(topic)!, MqttLink.ToMessage(topic, new(json), isRetained));
        }
    }

    private Task PassUntilAsync(Func<bool> holds) =>
        Eventually.HoldsAsync(() =>
        {
            _time.Advance(TimeSpan.FromSeconds(10));
            return holds();
        });

    private Task ListenAsync(
        IReadOnlyList<string> filters,
        Action<TopicMessage> take,
        Func<CancellationToken, Task> wait,
        CancellationToken token
    )
    {
        if (filters is ["f/fleet/+/metrics"])
        {
            Interlocked.Increment(ref _checks);
            Array.ForEach(_running, name => Send($"f/fleet/{name}/metrics", "{}", isRetained: false));
        }

        foreach (var birth in filters.Where(static filter => filter is not ("f/fleet/+/metrics" or "f/fleet/page/birth")))
        {
            Send(
                birth,
                birth == "f/fleet/boss/birth" ? """{"controller":"boss","epoch":1,"session":"a"}""" : """{"agent":"any"}""",
                isRetained: true
            );
        }

        return wait(token);

        void Send(string topic, string text, bool isRetained)
        {
            if (!_isPerson)
            {
                take(new(topic, Encoding.UTF8.GetBytes(text)) { IsRetained = isRetained });
            }
        }
    }
}
