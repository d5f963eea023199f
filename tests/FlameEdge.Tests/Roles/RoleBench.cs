using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Hosting;
using FlameEdge.Mqtt;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Tasklets.Messages;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Roles;

/// <summary>A job with senders and receivers on one channel. A test starts each worker itself, with a program of its choice.</summary>
internal sealed class RoleBench : IAsyncDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly MemoryStateStore _state = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly List<Task> _workers = [];
    private readonly IChannelBackend _backend;
    private readonly JobPlan _plan;

    /// <param name="broker">Null for channels in memory.</param>
    public RoleBench(Uri? broker = null, int senders = 1, int receivers = 1)
    {
        File.WriteAllText(
            _folder["job.yaml"],
            $$"""
            job: talk
            topology:
              roles:
                - { name: sender, program: own, replica: {{senders}} }
                - { name: receiver, program: own, replica: {{receivers}} }
              channels:
                - { name: line, pair: [sender, receiver], funcTags: { sender: [talk], receiver: [talk] } }
            rounds: { patience: 30s }
            """
        );
        var options = new FlameEdgeJobOptions();
        options.Roles.Add("own", static (_, _) => Task.CompletedTask);
        _plan = options.PlanOf(options.Read(_folder["job.yaml"], [], encoding: null));
        _backend = broker is null
            ? new MemoryChannelBackend(new MemoryHub(), mailboxCapacity: 8)
            : new MqttFleet(new() { Broker = broker, Job = "talk" }, TimeProvider.System, Log);
    }

    public TestLog Log { get; } = new();

    public RecordingObserver Observer { get; } = new();

    /// <summary>The workers' clock. It stands still, so no limit expires unless the test skips to it.</summary>
    public TestClock Clock { get; } = new();

    /// <summary>Runs a worker whose role is a method.</summary>
    public Task RunAsync(string worker, Func<MessageChannel, CancellationToken, Task> role) =>
        RunAsync(worker, new RoleCatalog().Add("own", (context, token) => role(context.MessagesOf("talk"), token)));

    /// <summary>Runs a worker with the catalog's program <c>own</c>.</summary>
    public Task RunAsync(string worker, RoleCatalog roles)
    {
        var setup = new JobSetup
        {
            Plan = _plan,
            Workers = [new(worker)],
            Roles = roles,
            Engines = [new SoftmaxEngine()],
            LoadAsync = static (_, _) => throw new NotSupportedException(),
            State = _state,
            Backends = new Dictionary<string, IChannelBackend> { [_plan.Job.Backend] = _backend },
            Observer = Observer,
            Time = Clock,
            Loggers = Log,
        };
        _workers.Add(new JobRunner(setup).RunAsync(_stopping.Token));
        return _workers[^1].WaitAsync(Eventually.Limit, TimeProvider.System);
    }

    /// <summary>Runs a worker that receives all messages of a type.</summary>
    public async Task<List<T>> ReceiveAsync<T>(string worker = "receiver_0")
        where T : notnull
    {
        List<T> all = [];
        await RunAsync(worker, async (channel, token) =>
            all = await channel.ReceiveAsync<T>(token).Select(one => one.Message).ToListAsync(token)
        );
        return all;
    }

    /// <summary>Lets time pass until a worker has reported this wait.</summary>
    public Task WaitsAsync(string text) =>
        Clock.SkipPausesAsync(
            MessageReports.QuietTime,
            () => Observer.Lines.Any(line => line.Contains(text, StringComparison.Ordinal)),
            text
        );

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await Task.WhenAll(_workers).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _backend.DisposeAsync();
        await _state.DisposeAsync();
        _stopping.Dispose();
        _folder.Dispose();
        Log.Dispose();
    }
}
