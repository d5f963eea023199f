using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>Tracks the models that completed jobs provide for live data: which agents use them, and which are not built yet.</summary>
internal sealed class LearnedModels(FleetView fleet, IReadOnlyDictionary<string, JobLife> jobs)
{
    // The current model and the previous one, which an operator can bring back.
    private const int Kept = 2;
    private const int MaxLeft = 16;
    private const int MaxPinned = 8;

    // More would not fit into the room that a task has for each model.
    private const int MaxWithdrawn = 4;
    private const string TakenBack = "an operator has taken it back";

    /// <summary>The agents that use each job's models.</summary>
    public ILookup<string, string> Users() => Users(static _ => true);

    /// <summary>
    /// The agents that use each job's newest model. Agents that pin a version are left out, because they try no newer one.
    /// </summary>
    public ILookup<string, string> Followers() => Users(static name => name.Version is null);

    /// <summary>The hashes of the model files that an agent uses, by the names that the agent gives them; null for none.</summary>
    public IReadOnlyDictionary<string, string>? Of(SeenAgent agent)
    {
        if (agent.Birth?.Uses is null)
        {
            return null;
        }

        var found = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var name in NamesOf(agent))
        {
            if (
                jobs.GetValueOrDefault(name.Job)?.Record is { } record
                && OfferedTo(agent.Name, record).FirstOrDefault(name.Means) is { } model
            )
            {
                found[name.ToString()] = model;
            }
        }

        return found.Count > 0 ? found : null;
    }

    /// <summary>The versions that an agent must leave at once; null if it uses no model of a job.</summary>
    public IReadOnlyList<string>? WithdrawnFrom(SeenAgent agent) =>
        agent.Birth?.Uses is null
            ? null
            :
            [
                .. NamesOf(agent)
                    .SelectMany(name => jobs.GetValueOrDefault(name.Job)?.Record.LeftModels.Take(MaxWithdrawn) ?? [])
                    .Select(LearnedModelName.VersionOf)
                    .Distinct(),
            ];

    /// <summary>The models to build, for completed jobs whose result an agent uses and that have no model file yet.</summary>
    public IEnumerable<ModelOrder> Due()
    {
        var users = Users();
        return from life in jobs.Values
            let record = life.Record
            where
                record is { Outcome: JobPhase.Completed, Document: not null, Checkpoints.Count: > 0 }
                && record.ModelFrom != record.Checkpoints[0].Hash
                && users.Contains(record.Job)
            // The query takes only records that have a document.
            select new ModelOrder(record.Job, record.Document!, record.Checkpoints[0].Hash);
    }

    /// <summary>Records the result of building a model.</summary>
    /// <param name="order">The request to build the model.</param>
    /// <param name="model">The file's SHA-256; null if none can be made.</param>
    public void Made(ModelOrder order, string? model)
    {
        if (jobs.GetValueOrDefault(order.Job)?.Record is not { } record)
        {
            return;
        }

        record.ModelFrom = order.Checkpoint;
        if (record.Runs?.TakesModel(order.Checkpoint, model) != true && model is not null && !record.LeftModels.Contains(model))
        {
            Use(record, model);
        }
    }

    /// <summary>Offers a model to all agents that use the job's model. The previous model and pinned versions are kept.</summary>
    public void Use(JobRecord record, string? model)
    {
        if (model is null)
        {
            return;
        }

        List<string> all = [model, .. record.Models.Concat(record.PinnedModels ?? []).Where(known => known != model)];
        record.Models = [.. all.Take(Kept)];
        var pins = fleet.Agents.SelectMany(NamesOf).Where(name => name.Job == record.Job && name.Version is not null).ToList();
        record.PinnedModels = all.Skip(Kept).Where(hash => pins.Exists(name => name.Means(hash))).Take(MaxPinned).ToList()
            is { Count: > 0 } pinned
            ? pinned
            : null;
    }

    /// <summary>Never offers a model again.</summary>
    public void Leave(JobRecord record, string? model)
    {
        if (model is not null)
        {
            record.LeftModels = [model, .. record.LeftModels.Take(MaxLeft - 1)];
        }
    }

    /// <summary>Returns to the previous model, or ends the trial of a new one. The withdrawn model is not offered again.</summary>
    /// <returns>False if there is no previous model.</returns>
    public bool BringBack(string job)
    {
        if (jobs.GetValueOrDefault(job)?.Record is not { } record)
        {
            return false;
        }

        if (record.Runs is { Trial: { } trial } runs && runs.Accepted.Count + record.Models.Count > 0)
        {
            Leave(record, trial.Model);
            runs.EndTrial(TakenBack);
            return true;
        }

        if (record.Models is [var left, .. { Count: > 0 } former])
        {
            Leave(record, left);
            record.Models = former;
            record.Runs?.Accepted.RemoveAll(model => model.Model == left);
            return true;
        }

        // No agent uses the model on live data, so only the next run changes: it starts from the previous model.
        return record.Models.Count == 0 && record.Runs?.TakeBack() == true;
    }

    private static IEnumerable<string> OfferedTo(string agent, JobRecord record) =>
        (record.Runs?.Trial is { Model: { } tried } trial && trial.Agents.Contains(agent) ? [tried] : Array.Empty<string>())
            .Concat(record.Models)
            .Concat(record.PinnedModels ?? []);

    private ILookup<string, string> Users(Func<LearnedModelName, bool> counts) =>
        fleet
            .Agents.Where(static agent => agent.Birth?.Uses is not null)
            .SelectMany(agent => NamesOf(agent).Where(counts).Select(name => (name.Job, agent.Name)))
            .Distinct()
            .ToLookup(use => use.Job, use => use.Name, StringComparer.Ordinal);

    private static IEnumerable<LearnedModelName> NamesOf(SeenAgent agent) =>
        (agent.Birth?.Uses ?? []).Take(LearnedModelName.Most).Select(LearnedModelName.Read).OfType<LearnedModelName>();
}

/// <summary>A request to build a model file.</summary>
/// <param name="Job">The job that learned the model.</param>
/// <param name="Document">SHA-256 of the job's document.</param>
/// <param name="Checkpoint">SHA-256 of the snapshot that holds what it learned.</param>
internal sealed record ModelOrder(string Job, string Document, string Checkpoint);
