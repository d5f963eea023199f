using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Declared;
using FlameEdge.Onnx.Declared;
using FlameEdge.Onnx.Training;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Checking;

/// <summary>The estimated memory of a job's workers on ONNX Runtime. An estimate may be wrong, so it warns and never refuses.</summary>
internal sealed class PlannedMemory
{
    private const long Megabyte = 1_000_000;

    private readonly JobSpec _job;
    private readonly Dictionary<RoleName, (MemoryEstimate Estimate, int? BatchSize)> _roles = [];

    /// <summary>Reads the job's model, if it is here.</summary>
    public PlannedMemory(JobSpec job)
    {
        _job = job;
        if (job.Model is not { IsOnlyScored: false } model || !(model.Kind == "onnx" || DeclaredModel.IsDeclared(model)))
        {
            return;
        }

        var shape = model.Input ?? SampleLayout.StatedBy(model);
        if (shape is null || shape.Contains(0))
        {
            Unknown = model.Kind == "onnx" ? "it needs the model's file, readable on this machine, and model.input for open sizes" : null;
            return;
        }

        try
        {
            AddRoles(model, shape);
        }
        catch (ModelMismatchException refusal)
        {
            Unknown = refusal.Message;
        }
    }

    /// <summary>Why the memory of a network is not estimated; null if there is nothing to explain.</summary>
    public string? Unknown { get; private set; }

    /// <summary>The bytes of an agent with one worker of this role; null if they are unknown.</summary>
    public long? Of(RoleName role) =>
        _roles.TryGetValue(role, out var known)
            ? known.BatchSize is { } rows
                ? known.Estimate.TrainerWith(rows)
                : known.Estimate.Aggregator
            : null;

    /// <summary>One line for each role with an estimate, and one for the reason of missing ones.</summary>
    public IEnumerable<string> Lines() =>
        _roles
            .Keys.Select(role => $"memory of an agent with one {role}: about {Of(role) / Megabyte:N0} MB, beside its rows")
            .Concat(Unknown is null ? [] : [$"memory is not estimated: {Unknown}"]);

    /// <summary>One warning for each role and agent where the estimate exceeds the agent's memory.</summary>
    /// <param name="memory">The bytes of each agent, by its name.</param>
    public IEnumerable<string> Warnings(FleetPlan planned, ILookup<string, long> memory)
    {
        foreach (var (worker, agent, _) in planned.Workers.DistinctBy(static one => (one.Worker.Role, one.Agent)))
        {
            if (agent is not null && memory[agent].FirstOrDefault() is > 0 and var available && Of(worker.Role) > available)
            {
                var (estimate, batchSize) = _roles[worker.Role];
                var fitting = batchSize is null ? 0 : estimate.BatchWithin(available);
                var freeze = _job.Model is { IsSolved: true } ? "" : ", model.freeze";
                yield return $"{worker.Id} needs about {Of(worker.Role) / Megabyte:N0} MB, but {agent} has {available / Megabyte:N0} MB; "
                    + (fitting > 0 ? $"training.batchSize: {fitting} fits" : $"use a smaller network{freeze} or a larger gateway");
            }
        }
    }

    private void AddRoles(ModelSpec model, IReadOnlyList<int> shape)
    {
        foreach (var role in _job.Graph.Roles.Where(role => _job.RuntimeOf(role.Name, ["onnx"]) == "onnx"))
        {
            var training = _job.TrainingOf(role.Name);
            var isTrainer = role.Program is Programs.Trainer or Programs.RingTrainer or Programs.HybridTrainer;
            if (isTrainer && training.BatchSize is null)
            {
                Unknown = $"a batch of role '{role.Name}' holds all its rows";
            }
            else if (isTrainer || role.Program is Programs.Aggregator or Programs.AsynchronousAggregator)
            {
                _roles[role.Name] = (MemoryEstimate.Of(model, shape, training), isTrainer ? training.BatchSize : null);
            }
        }
    }
}
