using FlameEdge.Federated.Agreement;
using FlameEdge.Hosting;
using FlameEdge.Running;
using FlameEdge.Topology;

namespace FlameEdge.Planning.Programs;

/// <summary>
/// Finds the job of a run that a program began with release 0.6.0 or earlier. Such a run has stored only its fingerprint.
/// </summary>
/// <remarks>Later runs store their job, so a new default needs no case here.</remarks>
internal static class EarlierRun
{
    /// <summary>The job that the run began with; the most likely one if none has its fingerprint.</summary>
    /// <param name="job">The job as the program has changed it.</param>
    public static JobSpec JobOf(ProgramJob program, JobSpec job, StoredRun run)
    {
        var settings = program.SettingsOf(job, namesWorkers: false);
        var hasOwnColumns = job.Datasets.Values.Any(static one => one.Source is not { Features: [], Categories: [] });
        var categories = hasOwnColumns || run.Description is null ? [] : DescriptionStore.Parse(run.Description).Categories;
        var datasets = DatasetSpec.WithSources(job.Datasets.Values, source => source with { Categories = categories });
        var keepsHeldOut =
            job.Rounds.WithHeldOut != program.Made.Rounds.WithHeldOut
            || !(settings.ChoosesScoredRows || settings.IsSet("rounds.count", "model.trees"));
        var plain = job with
        {
            Datasets = categories.Count > 0 ? job.Datasets.Keys.Zip(datasets).ToDictionary() : job.Datasets,
            Rounds = keepsHeldOut ? job.Rounds : job.Rounds with { WithHeldOut = 0 },
        };
        var outline = program.Outline;
        JobSpec[] jobs =
        [
            plain,
            .. outline.Model.IsTrees
                ? new[]
                {
                    WithModelOf(outline with { LearnsHeldOut = false }),
                    WithModelOf(
                        outline with
                        {
                            Model = new() { Kind = "softmax" },
                            EarlyStop = null,
                        }
                    ),
                }
                : [WithStepsOf(Read(outline with { TakesSingleSteps = true }))],
        ];
        return Array.Find(jobs, one => JobFingerprint.Of(Expansion.Expand(one)) == run.Fingerprint) ?? plain;

        JobSpec Read(JobOutline other) => program.Settings.Read(program.Settings.TreeOf(other));

        JobSpec WithStepsOf(JobSpec other) =>
            plain with
            {
                Training = other.Training,
                Optimizer = other.Optimizer,
                Rounds = job.Rounds with { Count = other.Rounds.Count, EarlyStop = other.Rounds.EarlyStop },
            };

        // Releases up to 0.5.0 learned fewer trees, or a linear model.
        JobSpec WithModelOf(JobOutline other)
        {
            var former = Read(other);
            return job with
            {
                Graph = former.Graph,
                Model = former.Model,
                Training = former.Training,
                Rounds = job.Rounds == program.Made.Rounds ? former.Rounds : job.Rounds,
            };
        }
    }
}
