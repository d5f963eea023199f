using System.Collections.Concurrent;
using System.Text;
using FlameEdge.Cli;
using FlameEdge.Mqtt;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Testing;

/// <summary>A broker, a controller and the agent <c>edge-1</c> in this process, started by the command lines that people write.</summary>
public class TestFleet : IAsyncLifetime
{
    private readonly TemporaryFolder _folder = new();
    private readonly TestOutput _output = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly ConcurrentDictionary<string, string> _lastMessages = new();
    private EmbeddedBroker _broker = null!;
    private MqttSession _observer = null!;
    private JoinedAgent? _agent;
    private Task _running = Task.CompletedTask;

    /// <summary>The broker's address.</summary>
    public string Url => _broker.Uri.ToString();

    /// <summary>What the controller and the agents have written.</summary>
    public string Output => _output.ToString();

    /// <summary>A file or folder of the test's own.</summary>
    public string PathOf(string name) => _folder[name];

    public virtual async ValueTask InitializeAsync()
    {
        Directory.CreateDirectory(PathOf("data"));
        _broker = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions { Port = FreePort.Find() });

        // With another prefix the fleet does not see it. A client of the same name would keep it from the broker for a minute.
        _observer = await MqttSession.ConnectAsync(new MqttOptions { Broker = _broker.Uri, Prefix = "outside" }, new("fixture-observer"));
        string[] controller = ["controller", "--broker", Url, "--state", PathOf("controller")];
        _running = Task.WhenAll(ObserveAsync(), FlameEdgeHost.RunAsync(controller, null, null, _output, _output, _stopping.Token));
        _agent = await StartAsync("edge-1", PathOf("agent"), []);
        await UntilAsync("fleet/edge-1/task", "\"controller\"");
    }

    /// <summary>Another agent joins the fleet, until it is stopped.</summary>
    public Task<JoinedAgent> JoinAsync(string name, params string[] options) => StartAsync(name, PathOf(name), options);

    /// <summary>Waits until the controller reports this state of a job.</summary>
    public Task StateAsync(string job, string state) => UntilAsync($"job/{job}/controller/state", $"\"state\":\"{state}\"");

    /// <summary>Restarts the broker without its retained messages, and waits until these agents have announced themselves again.</summary>
    public async Task EmptyBrokerAsync(params string[] agents)
    {
        var port = _broker.Port;
        await _broker.DisposeAsync();
        await Eventually.HoldsAsync(() => !_observer.IsConnected);
        _lastMessages.Clear();
        _broker = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions { Port = port });
        foreach (var agent in agents)
        {
            await UntilAsync($"fleet/{agent}/birth", agent);
        }
    }

    /// <summary>Runs a command of the tool, which must succeed.</summary>
    public async Task RunAsync(params string[] arguments)
    {
        using var output = new TestOutput();
        var code = await FlameEdgeHost.RunAsync([.. arguments, "--broker", Url], null, null, output, output, _stopping.Token);
        Assert.True(code == 0, output.ToString());
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_stopping.CancelAsync(), _agent?.DisposeAsync().AsTask() ?? Task.CompletedTask, _running);
        await _observer.DisposeAsync();
        await _broker.DisposeAsync();
        _stopping.Dispose();
        _folder.Dispose();
        GC.SuppressFinalize(this);
    }

    private async Task<JoinedAgent> StartAsync(string name, string state, string[] options)
    {
        _lastMessages.TryRemove($"flameedge/fleet/{name}/state", out _);
        var agent = new JoinedAgent(name, Url, state, PathOf("data"), _output, options);
        await UntilAsync($"fleet/{name}/state", "\"ready\"");
        return agent;
    }

    private Task UntilAsync(string topic, string part)
    {
        string Last() => _lastMessages.GetValueOrDefault($"flameedge/{topic}", "");
        return Eventually.HoldsAsync(
            () => Last().Contains(part, StringComparison.Ordinal),
            () => $"{Last()}\n{Output}",
            $"{part} on {topic}"
        );
    }

    private async Task ObserveAsync()
    {
        try
        {
            await foreach (var message in _observer.Own.WatchAsync(["flameedge/fleet/+/+", "flameedge/job/+/+/state"], _stopping.Token))
            {
                _lastMessages[message.Topic] = Encoding.UTF8.GetString(message.Payload.Span);
            }
        }
        catch (OperationCanceledException) when (_stopping.IsCancellationRequested)
        {
            // The tests are over.
        }
    }
}
