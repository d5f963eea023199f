using System.Runtime.InteropServices;
using FlameEdge.Agent;
using FlameEdge.Control.Fleet;
using FlameEdge.Hosting;
using FlameEdge.LiteDb;
using FlameEdge.Models;
using FlameEdge.Mqtt;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.RoundWorker.Crowd;

/// <summary>Many agents in one process, each with its own session, memory and folder: the real code, whose workers learn nothing.</summary>
public static class AgentCrowd
{
    private const int Rows = 4;
    private const int AgentsInGroup = 25;

    // A device connects when it is switched on; a process that connects hundreds at once would measure its own thread pool.
    private const int ConnectingAtOnce = 16;

    /// <summary>Runs agents <c>crowd-FIRST</c> and following, each with a dataset <c>rows-N</c> on board, until SIGTERM.</summary>
    /// <remarks>
    /// If it is paced, the top aggregator prints a line after each round, and waits for a line of input. The variable
    /// <c>CROWD_BROKER_PROFILE</c> may name a broker's profile.
    /// </remarks>
    public static async Task RunAsync(string broker, int first, int count, string folder, bool isPaced)
    {
        using var stopping = new CancellationTokenSource();
        using var signal = PosixSignalRegistration.Create(PosixSignal.SIGTERM, context =>
        {
            context.Cancel = true;
            stopping.Cancel();
        });
        using var connecting = new SemaphoreSlim(ConnectingAtOnce);
        var pace = isPaced ? new Pace() : null;
        await Task.WhenAll(
            Enumerable
                .Range(first, count)
                .Select(index => RunAgentAsync(broker, index, Path.Combine(folder, $"crowd-{index}"), connecting, pace, stopping.Token))
        );
    }

    private static async Task RunAgentAsync(
        string broker,
        int index,
        string folder,
        SemaphoreSlim connecting,
        Pace? pace,
        CancellationToken cancellationToken
    )
    {
        await connecting.WaitAsync(cancellationToken);
        var name = new AgentId($"crowd-{index}");
        await using var session = await MqttSession.ConnectAsync(
            new MqttOptions
            {
                Broker = new Uri(broker),
                BrokerProfile = Environment.GetEnvironmentVariable("CROWD_BROKER_PROFILE"),
                StartTimeout = TimeSpan.FromMinutes(1),
            },
            name,
            cancellationToken: cancellationToken
        );
        await using var state = LiteDbStateStore.Open(Path.Combine(folder, "agent"), NullLogger.Instance);
        using var agent = new FleetAgent(
            new FleetAgentSetup
            {
                Facts = FactsOf(name, index),
                Bulletin = session.Bulletin,
                Contact = session,
                OpenBackends = () => [new MqttChannelBackend(session)],
                State = state,
                Folders = new JobFolders(folder),
                Roles = StandardRoles.Catalog(),
                Engines = [new NoTraining()],
                LoadAsync = (spec, _) => Task.FromResult(new Dataset(spec.Id.Value, [8], 2, new float[8 * Rows], new int[Rows])),
                DataFolder = folder,
                ResultsOf = (_, _) => pace,
            }
        );
        var running = agent.RunAsync(cancellationToken);
        await Task.WhenAny(agent.Ready, running);
        connecting.Release();
        Console.WriteLine("joined");
        await running;
    }

    private static AgentFacts FactsOf(AgentId name, int index)
    {
        var id = new DatasetId($"rows-{index}");
        var labels = new Dictionary<string, string>(StringComparer.Ordinal) { ["group"] = $"g{index / AgentsInGroup}" };
        return new()
        {
            Birth = new AgentBirth
            {
                Agent = name.Value,
                Incarnation = 0,
                Version = "crowd",
                Hardware = new HardwareFacts
                {
                    Architecture = "x64",
                    Cores = 1,
                    MemoryBytes = 1 << 28,
                    FreeStorageBytes = 1 << 30,
                },
                Limits = new AgentLimits(),
                Runtimes = new Dictionary<string, string>(StringComparer.Ordinal) { ["none"] = "1" },
                Programs = [.. StandardRoles.Catalog().Names],
                Datasets = [new DatasetOnBoard(id.Value, Rows, labels)],
                DatasetCount = 1,
            },
            Datasets = new Dictionary<DatasetId, DatasetSpec>
            {
                [id] = new()
                {
                    Id = id,
                    Source = new SourceSpec { Format = "csv" },
                },
            },
        };
    }

    private sealed class Pace : IJobObserver
    {
        public void RoundEnded(WorkerId worker, RoundResult round)
        {
            Console.WriteLine($"round {round.Verdicts.Count(static verdict => verdict.Verdict == Verdict.Counted)}");
            Console.ReadLine();
        }

        public void Say(WorkerId worker, string line)
        {
            // The output has only the lines that the measurement reads.
        }

        public void RoundProgress(WorkerId worker, int round, int present, int counted, int expected)
        {
            // The counts are in the result.
        }

        public void JobEnded(WorkerId worker, JobEnd end)
        {
            // The measurement ends before the job.
        }
    }
}
