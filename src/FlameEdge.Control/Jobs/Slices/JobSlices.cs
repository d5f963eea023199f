using System.Security.Cryptography;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Members;
using FlameEdge.Control.Jobs.Repeating;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Slices;

/// <summary>For each agent of a job, a document with only the workers that it must know. It does not change once it is made.</summary>
/// <remarks>Slices are not stored: the same record gives the same bytes. All begin with the same text, which is kept once.</remarks>
internal sealed class JobSlices
{
    /// <summary>An agent that can read a slice lists this under <see cref="AgentBirth.Supports"/>.</summary>
    public const string Support = "job-slices";

    private readonly byte[] _start;
    private readonly Dictionary<string, string> _hashes = new(StringComparer.Ordinal);
    private readonly Dictionary<string, byte[]> _ends = new(StringComparer.Ordinal);

    private JobSlices(byte[] start) => _start = start;

    /// <summary>The programs that work with a slice. Canoe, a ring without a server, and users' programs may need all workers.</summary>
    public static IReadOnlyList<string> FittingPrograms { get; } =
    [
        Programs.Trainer,
        Programs.HybridTrainer,
        Programs.MiddleAggregator,
        Programs.Aggregator,
        Programs.AsynchronousAggregator,
        Programs.Coordinator,
    ];

    /// <summary>The slices for the workers that have a place. Returns null for a job whose agents need the whole document.</summary>
    public static JobSlices? Of(JobRecord record, JobReading reading)
    {
        if (
            reading.Job is not { } job
            || !job.Graph.Roles.All(static role => FittingPrograms.Contains(role.Program))
            || SharedText.Of(NextRun.TextForAgents(reading.Filled), job) is not { } shared
        )
        {
            return null;
        }

        var slices = new JobSlices(StartOf(record, shared));
        var placed = record.Workers.Where(static worker => worker.Agent is not null).ToList();
        slices.AddAll(new(job, [.. placed.Select(static worker => worker.ToPlan())]), new(job, placed, shared, JobTable.OnBoard(record)));
        return slices;
    }

    /// <summary>The SHA-256 of an agent's slice. Returns null if the agent gets the whole document.</summary>
    public string? HashFor(string agent, AgentBirth? birth) =>
        birth?.Supports.Contains(Support) == true ? _hashes.GetValueOrDefault(agent) : null;

    /// <summary>The slice with this SHA-256, if there is one.</summary>
    public byte[]? Find(string hash) => _ends.TryGetValue(hash, out var end) ? [.. _start, .. end] : null;

    // The document without its last brace. It has no revision, so that a slice changes only with its content.
    private static byte[] StartOf(JobRecord record, SharedText shared)
    {
        var document = new JobDocument
        {
            Job = record.Job,
            Generation = record.Generation,
            Revision = 0,
            Text = shared.Text,
            Workers = [],
            Files = record.Files,
            Start = record.Start?.Checkpoint,
            Series = NextRun.LearnsAgain(record) ? record.Series : null,
            Copies = NextRun.LearnsAgain(record) ? record.Copies : null,
        };
        return [.. FleetJson.Write(document, FleetJson.Default.JobDocument)[..^1], .. ",\"slice\":"u8];
    }

    private void AddAll(JobPlan plan, SliceWriter writer)
    {
        using var start = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        start.AppendData(_start);
        var members = new SliceMembers(plan);
        var agents = plan.Workers.GroupBy(static worker => worker.RunsOn.Value, StringComparer.Ordinal);
        foreach (var alike in agents.GroupBy(own => string.Join('\n', own.Select(members.KeyOf)), StringComparer.Ordinal))
        {
            // A worker that is alone in its slice would assume that it is the job's only worker.
            if (members.Of(alike.First()) is not { Length: > 1 } places)
            {
                continue;
            }

            byte[] end = [.. writer.Write(places), .. "}"u8];
            using var whole = start.Clone();
            whole.AppendData(end);
            var hash = Convert.ToHexStringLower(whole.GetHashAndReset());
            _ends[hash] = end;
            foreach (var own in alike)
            {
                _hashes[own.Key] = hash;
            }
        }
    }
}
