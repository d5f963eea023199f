using System.Buffers;
using System.Collections.Concurrent;
using System.Text;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using MQTTnet;

namespace FlameEdge.Benchmarks.Recorded;

/// <summary>One MQTT client that posts the notices of many agents. They fetch no document and run no worker.</summary>
internal sealed class RecordedAgents(int count) : IDisposable
{
    private const string Prefix = "flameedge";
    private const int AgentsInGroup = 25;
    private const int BeatsOfTurn = 1000;
    private static readonly TimeSpan s_turn = TimeSpan.FromSeconds(10);
    private readonly IMqttClient _client = new MqttClientFactory().CreateMqttClient();
    private readonly ConcurrentDictionary<string, AgentTask> _tasks = new(StringComparer.Ordinal);
    private readonly int[] _running = new int[count];
    private volatile JobStatus? _status;

    /// <summary>The state of the job.</summary>
    public JobStatus? Status => _status;

    /// <summary>True if every agent has a task that meets the condition.</summary>
    public bool AllHave(Func<AgentTask, bool> fits) => _tasks.Count == count && _tasks.Values.All(fits);

    /// <summary>Connects, and posts the life sign, birth and state of each agent.</summary>
    public async Task JoinAsync(string broker, CancellationToken cancellationToken)
    {
        _client.ApplicationMessageReceivedAsync += received =>
        {
            Take(received.ApplicationMessage.Topic.Split('/'), received.ApplicationMessage.Payload.ToArray());
            return Task.CompletedTask;
        };
        await _client.ConnectAsync(new MqttClientOptionsBuilder().WithConnectionUri(broker).Build(), cancellationToken);
        await _client.SubscribeAsync($"{Prefix}/fleet/+/task", cancellationToken: cancellationToken);
        await _client.SubscribeAsync($"{Prefix}/job/+/controller/state", cancellationToken: cancellationToken);
        for (var number = 0; number < count; number++)
        {
            await PostAsync(number, "alive", """{"session":"recorded","connection":1,"state":"online"}"""u8.ToArray(), cancellationToken);
            await PostAsync(number, "birth", FleetJson.Write(Birth(number), FleetJson.Default.AgentBirth), cancellationToken);
            await ReportAsync(number, 0, cancellationToken);
        }
    }

    /// <summary>Posts each agent's metrics every 10 s, evenly spread, until cancelled.</summary>
    public async Task BeatAsync(CancellationToken cancellationToken)
    {
        using var timer = new PeriodicTimer(s_turn / BeatsOfTurn, TimeProvider.System);
        var start = TimeProvider.System.GetTimestamp();
        for (long sent = 0; await timer.WaitForNextTickAsync(cancellationToken); )
        {
            for (; sent < TimeProvider.System.GetElapsedTime(start) / s_turn * count; sent++)
            {
                var number = (int)(sent % count);
                var workers = _running[number] > 0 ? $$"""{"running":{{_running[number]}} }""" : "{}";
                var json = $$"""{"agent":"{{Name(number)}}","incarnation":1,"bytesToday":{{sent}},"workers":{{workers}} }""";
                await PostAsync(number, "metrics", Encoding.UTF8.GetBytes(json), cancellationToken);
            }
        }
    }

    /// <summary>Each agent reports that all workers of its task run, and have completed this round.</summary>
    public async Task ReportAsync(int round, CancellationToken cancellationToken)
    {
        for (var number = 0; number < count; number++)
        {
            await ReportAsync(number, round, cancellationToken);
        }
    }

    public Task SubmitAsync(string job, string text, CancellationToken cancellationToken) =>
        _client.PublishStringAsync($"{Prefix}/job/{job}/desk/desired", text, cancellationToken: cancellationToken);

    public void Dispose() => _client.Dispose();

    private static string Name(int number) => $"recorded-{number}";

    private static Dictionary<string, string> Labels(int number) =>
        new(StringComparer.Ordinal) { ["group"] = $"g{number / AgentsInGroup}" };

    private static AgentBirth Birth(int number) =>
        new()
        {
            Agent = Name(number),
            Incarnation = 1,
            Version = "recorded",
            Protocol = Protocol.Number,
            Hardware = new()
            {
                Architecture = "arm64",
                Cores = 4,
                MemoryBytes = 1 << 29,
                FreeStorageBytes = 1 << 30,
            },
            Limits = new(),
            Runtimes = new Dictionary<string, string>(StringComparer.Ordinal) { ["onnx"] = "1" },
            Programs = ["trainer", "aggregator", "middle-aggregator"],
            Supports = ["job-slices"],
            Datasets = [new($"rows-{number}", 100, Labels(number))],
            DatasetCount = 1,
        };

    private void Take(string[] topic, byte[] json)
    {
        if (topic is [_, "fleet", var agent, _] && FleetJson.Read(json, FleetJson.Default.AgentTask) is { } task)
        {
            _tasks[agent] = task;
        }
        else
        {
            _status = FleetJson.Read(json, FleetJson.Default.JobStatus);
        }
    }

    private Task ReportAsync(int number, int round, CancellationToken cancellationToken)
    {
        var task = _tasks.GetValueOrDefault(Name(number));
        var work = (task?.Jobs ?? []).SelectMany(
            static job => job.Workers,
            (job, worker) =>
                new WorkReport
                {
                    Job = job.Job,
                    Generation = job.Generation,
                    Worker = worker.Key,
                    Attempt = worker.Value,
                    Phase = WorkPhase.Running,
                    Round = round,
                }
        );
        var state = new AgentState
        {
            Agent = Name(number),
            Incarnation = 1,
            State = task is null ? AgentCondition.Ready : AgentCondition.Busy,
            Epoch = task?.Epoch ?? 0,
            Revision = task?.Revision ?? 0,
            Work = [.. work],
        };
        _running[number] = state.Work.Count;
        return PostAsync(number, "state", FleetJson.Write(state, FleetJson.Default.AgentState), cancellationToken);
    }

    private async Task PostAsync(int number, string kind, byte[] json, CancellationToken cancellationToken)
    {
        var message = new MqttApplicationMessageBuilder()
            .WithTopic($"{Prefix}/fleet/{Name(number)}/{kind}")
            .WithPayload(json)
            .WithRetainFlag(kind != "metrics")
            .WithQualityOfServiceLevel(MQTTnet.Protocol.MqttQualityOfServiceLevel.AtLeastOnce);
        await _client.PublishAsync(message.Build(), cancellationToken);
    }
}
