using FlameEdge.Topology;

namespace FlameEdge.Planning.Programs;

/// <summary>What a program has replaced in the job of <c>FromCsv</c> or <c>FromRows</c>. The planner's choices fill in the rest.</summary>
internal sealed class ProgramChanges
{
    private readonly JobSpec _made;
    private readonly JobSpec _job;

    /// <param name="made">The job that the program got.</param>
    /// <param name="job">The job that it runs.</param>
    /// <param name="namesWorkers">True if it names the workers to run.</param>
    public ProgramChanges(JobSpec made, JobSpec job, bool namesWorkers)
    {
        _made = made;
        _job = job;
        HasModel = !ReferenceEquals(job.Model, made.Model);
        var holdOut = made.Datasets.Values.First().HoldOut;
        (string Key, bool IsChanged)[] keys =
        [
            ("evaluation", job.Evaluation is not null),
            ($"datasets.{JobOutline.Dataset}.holdOut", job.Datasets.Values.Any(one => one.HoldOut != holdOut)),
            ("topology", !ReferenceEquals(job.Graph, made.Graph)),
            ("training", HasModel || !ReferenceEquals(job.Training, made.Training)),
            ("optimizer", !ReferenceEquals(job.Optimizer, made.Optimizer)),
            ("model.trees", (job.Model?.Kind, job.Model?.Trees) != (made.Model?.Kind, made.Model?.Trees)),
            ("rounds.count", job.Rounds.Count != made.Rounds.Count),
            ("rounds.earlyStop", job.Rounds.EarlyStop != made.Rounds.EarlyStop),
        ];
        Keys = [.. keys.Where(static one => one.IsChanged).Select(static one => one.Key)];
        KeepsTrainers =
            namesWorkers
            || Keys.Contains("topology")
            || !ReferenceEquals(job.Datasets, made.Datasets)
            || job is not { Evaluation: null, Robust: null, Privacy: null, SecureAggregation: null, Personal: null, Sampler: null }
            || (job.Rounds.WithHeldOut > 0 && job.Rounds.WithHeldOut != made.Rounds.WithHeldOut);
    }

    /// <summary>The keys of a job file that stand for the changes.</summary>
    public IReadOnlyList<string> Keys { get; }

    /// <summary>True if the program has replaced the model.</summary>
    public bool HasModel { get; }

    /// <summary>True if the changes rest on the job's trainers, so that no file may be left out or held out.</summary>
    public bool KeepsTrainers { get; }

    /// <summary>The program's job, with all that it has left open taken from a planned one.</summary>
    public JobSpec ApplyTo(JobSpec planned) =>
        _job with
        {
            Graph = KeepsTrainers ? _job.Graph : planned.Graph,
            Datasets = KeepsTrainers ? WithColumnsOf(planned) : planned.Datasets,
            Evaluation = KeepsTrainers ? _job.Evaluation : planned.Evaluation,
            Model = HasModel ? _job.Model : planned.Model,
            Training = Keys.Contains("training") ? _job.Training : planned.Training,
            Optimizer = Keys.Contains("optimizer") ? _job.Optimizer : planned.Optimizer,
            Rounds = RoundsOf(planned.Rounds),
        };

    // A program that sets the number of rounds gets no early stop that its job did not have.
    private RoundSpec RoundsOf(RoundSpec planned)
    {
        var (own, made) = (_job.Rounds, _made.Rounds);
        var keepsCount = HasModel || own.Count != made.Count;
        return own with
        {
            Count = keepsCount ? own.Count : planned.Count,
            EarlyStop = keepsCount || own.EarlyStop != made.EarlyStop ? own.EarlyStop : planned.EarlyStop,
            WithHeldOut = own.WithHeldOut == made.WithHeldOut ? planned.WithHeldOut : own.WithHeldOut,
        };
    }

    private Dictionary<DatasetId, DatasetSpec> WithColumnsOf(JobSpec planned)
    {
        var chosen = planned.Datasets.Values.First().Source!; // A planned job has a source in each dataset.
        var datasets = DatasetSpec.WithSources(_job.Datasets.Values, own =>
            own with
            {
                Categories = own is { Categories: [], Features: [] } ? chosen.Categories : own.Categories,
                ClassNames = own is { ClassNames: [], Classes: null, Bands: [] } ? chosen.ClassNames : own.ClassNames,
                Require = own.Require is [] ? chosen.Require : own.Require,
            }
        );
        return _job.Datasets.Keys.Zip(datasets).ToDictionary();
    }
}
