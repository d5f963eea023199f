using FlameEdge.Channels;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Tests;

/// <summary>Agents at a broker, each behind a cable of its own. Their limits are long, so a test about a loss cuts the cable.</summary>
/// <param name="broker">The broker.</param>
/// <param name="isDirect">True where channels go straight from agent to agent.</param>
internal sealed class BrokerBench(ITestBroker broker, bool isDirect = false) : IChannelBench
{
    private readonly SemaphoreSlim _gate = new(1, 1);
    private readonly Dictionary<AgentId, Agent> _agents = [];
    private readonly List<Agent> _replaced = [];
    private readonly List<EmbeddedBroker> _elsewhere = [];

    public ITestBroker Broker => broker;

    public int ChunkBytes => 64 * 1024;

    public TestLog Log { get; } = new();

    /// <summary>Holds the grace after which a lost worker has left.</summary>
    public HeldLimitClock Grace { get; } = new();

    /// <summary>Changes the options of agents started from now on.</summary>
    public Action<MqttOptions> Configure { get; set; } = static _ => { };

    public void AvoidRepeats() =>
        Configure += static options =>
        {
            options.Transfer.RepeatAfter = TimeSpan.FromSeconds(30);
            options.Transfer.StallAfter = TimeSpan.FromSeconds(30);
        };

    public async Task<IChannelBackend> BackendAsync(AgentId agent) => (await AgentAsync(agent)).Backend;

    public async Task<MqttSession> SessionAsync(string agent) => (await AgentAsync(new AgentId(agent))).Session;

    public TcpProxy CableOf(AgentId agent) => _agents[agent].Cable;

    /// <summary>Starts an agent's process again while the broker still believes in the old one.</summary>
    public async Task RestartAsync(AgentId agent)
    {
        var old = _agents[agent];

        // The old process lives on in this one. At a broker of its own it disturbs no other, and can end without waiting for a limit.
        var elsewhere = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions());
        _elsewhere.Add(elsewhere);
        old.Cable.ServerPort = () => elsewhere.Port;
        old.Cable.CutAtClient();
        _agents.Remove(agent);
        _replaced.Add(old);
        await AgentAsync(agent);
    }

    public async ValueTask DisposeAsync()
    {
        // The runner shows this only for a failed test.
        TestContext.Current.TestOutputHelper?.WriteLine(string.Join('\n', Log.Lines.TakeLast(30)));
        foreach (var agent in _agents.Values.Concat(_replaced))
        {
            // A session that ends waits for a connection to take its leave.
            agent.Cable.Restore();
            await agent.Session.DisposeAsync();
            await agent.Cable.DisposeAsync();
        }

        await Task.WhenAll(_elsewhere.Select(static other => other.DisposeAsync().AsTask()));
        await broker.DisposeAsync();
        _gate.Dispose();
        Assert.All(Log.Errors, static error => Assert.Fail(error));
    }

    private async Task<Agent> AgentAsync(AgentId name)
    {
        await _gate.WaitAsync();
        try
        {
            if (!_agents.TryGetValue(name, out var agent))
            {
                var cable = new TcpProxy(() => broker.Port);
                var options = LongLimits.At(new($"mqtt://127.0.0.1:{cable.Port}"));
                options.ReconnectAfter = TimeSpan.FromMilliseconds(50);
                options.ReconnectAtMost = TimeSpan.FromSeconds(1);
                options.Transfer.ChunkBytes = ChunkBytes;
                Configure(options);
                agent = _agents[name] = new Agent(await MqttSession.ConnectAsync(options, name, Grace, Log), cable, isDirect);
            }

            return agent;
        }
        finally
        {
            _gate.Release();
        }
    }

    private sealed record Agent(MqttSession Session, TcpProxy Cable, bool IsDirect)
    {
        public MqttChannelBackend Backend { get; } = new(Session, IsDirect);
    }
}

/// <summary>A broker a test may stop and start.</summary>
internal interface ITestBroker : IAsyncDisposable
{
    int Port { get; }

    /// <summary>Ends it without a word to anybody and starts it again.</summary>
    Task RestartAsync(bool keepsData);
}

internal sealed class EmbeddedTestBroker : ITestBroker
{
    private EmbeddedBroker _broker;

    private EmbeddedTestBroker(EmbeddedBroker broker) => _broker = broker;

    public int Port => _broker.Port;

    public BrokerTraffic Traffic => _broker.Traffic;

    public static async Task<ITestBroker> StartAsync() =>
        new EmbeddedTestBroker(await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions()));

    public async Task RestartAsync(bool keepsData)
    {
        await _broker.StopAsync();
        _broker = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions());
    }

    public ValueTask DisposeAsync() => _broker.DisposeAsync();
}

internal sealed class MosquittoTestBroker(Mosquitto mosquitto) : ITestBroker
{
    public int Port => mosquitto.Port;

    public async Task RestartAsync(bool keepsData)
    {
        await mosquitto.KillAsync();
        await mosquitto.StartAgainAsync(keepsData);
    }

    public ValueTask DisposeAsync() => mosquitto.DisposeAsync();
}

internal sealed class ProcessTestBroker(BrokerProcess broker) : ITestBroker
{
    public int Port => broker.Port;

    public async Task RestartAsync(bool keepsData)
    {
        await broker.KillAsync();
        await broker.StartAgainAsync(keepsData);
    }

    public ValueTask DisposeAsync() => broker.DisposeAsync();
}
