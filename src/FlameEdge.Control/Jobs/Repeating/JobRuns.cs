using System.Text.Json.Serialization;
using FlameEdge.Rounds;

namespace FlameEdge.Control.Jobs.Repeating;

/// <summary>The state that is kept between the runs of a job that repeats, or whose models need a trial.</summary>
internal sealed class JobRuns
{
    /// <summary>Number of the present run, from 1.</summary>
    public int Count { get; set; } = 1;

    /// <summary>The model that the present run starts from; null if the run starts with a new model from the seed.</summary>
    public AcceptedModel? Start { get; set; }

    /// <summary>The last two accepted models, newest first. The first one is in use.</summary>
    public List<AcceptedModel> Accepted { get; set; } = [];

    /// <summary>The model on trial; null for none.</summary>
    public FleetTrial? Trial { get; set; }

    /// <summary>The checkpoint of the last completed run.</summary>
    public string? Last { get; set; }

    /// <summary>Why the model of the last completed run is not in use; null if it is.</summary>
    public string? Refused { get; set; }

    /// <summary>SHA-256 of all content that must be kept.</summary>
    [JsonIgnore]
    public IEnumerable<string> Content =>
        new[] { Start?.Checkpoint, Trial?.Checkpoint, Trial?.Model }.Concat(Accepted.Select(model => model.Checkpoint)).OfType<string>();

    /// <summary>Records the result of building the model file from a checkpoint.</summary>
    /// <returns>False if the model must be offered to all agents at once.</returns>
    public bool TakesModel(string checkpoint, string? model)
    {
        if (Trial?.Checkpoint == checkpoint)
        {
            Trial.IsMade = true;
            Trial.Model = model;
            return true;
        }

        // The model may have been accepted while no agent used it on live data.
        var known = Accepted.FindIndex(accepted => accepted.Checkpoint == checkpoint);
        if (known >= 0)
        {
            Accepted[known] = Accepted[known] with { Model = model };
        }

        return known < 0 && Last == checkpoint; // True if the trial ended before the model file was built.
    }

    /// <summary>Accepts a model. If it equals the current model, the previous one stays available for an operator to bring back.</summary>
    public void Accept(FleetTrial trial) =>
        Accepted = [
            new(trial.Checkpoint, trial.Model, trial.Accuracy) { Numbers = trial.Numbers },
            .. Accepted.Where(known => known.Model is null || known.Model != trial.Model).Take(1),
        ];

    /// <summary>Ends the trial.</summary>
    /// <param name="why">Why the model is rejected; null if it is accepted.</param>
    public void EndTrial(string? why)
    {
        Trial = null;
        Refused = why;
    }

    /// <summary>Goes back to the model before the last one; false if there is none.</summary>
    public bool TakeBack()
    {
        if (Accepted.Count < 2)
        {
            return false;
        }

        Accepted.RemoveAt(0);
        return true;
    }
}

/// <summary>The model that a run has learned. The next run can start from it.</summary>
/// <param name="Checkpoint">SHA-256 of the run's last checkpoint.</param>
/// <param name="Model">SHA-256 of the file for live data that was made of it; null for none.</param>
/// <param name="Accuracy">Its accuracy at the end of its run.</param>
internal sealed record AcceptedModel(string Checkpoint, string? Model, double? Accuracy)
{
    /// <summary>Its errors in measured values; null in jobs with classes.</summary>
    public IReadOnlyList<NumberScore>? Numbers { get; init; }
}

/// <summary>A model that agents try on live data before it is accepted.</summary>
internal sealed class FleetTrial
{
    /// <summary>SHA-256 of the checkpoint that it was made of.</summary>
    public required string Checkpoint { get; init; }

    /// <summary>Its accuracy at the end of its run.</summary>
    public double? Accuracy { get; init; }

    /// <summary>Its errors in measured values; null in jobs with classes.</summary>
    public IReadOnlyList<NumberScore>? Numbers { get; init; }

    /// <summary>When its run ended.</summary>
    public DateTimeOffset Since { get; init; }

    /// <summary>True if the model file for live data has been built, or cannot be built.</summary>
    public bool IsMade { get; set; }

    /// <summary>SHA-256 of the model file; null before it is built, or if it cannot be built.</summary>
    public string? Model { get; set; }

    /// <summary>The agents that try the model.</summary>
    public HashSet<string> Agents { get; set; } = new(StringComparer.Ordinal);

    /// <summary>The agents that already use the model.</summary>
    public HashSet<string> Taken { get; set; } = new(StringComparer.Ordinal);

    /// <summary>The agents that have rejected the model, with their reasons.</summary>
    public Dictionary<string, string> Refused { get; set; } = new(StringComparer.Ordinal);

    /// <summary>The latest decision time that the agents have reported.</summary>
    public DateTimeOffset? Until { get; set; }
}
