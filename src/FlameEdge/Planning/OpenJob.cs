using FlameEdge.Data.Code;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Agreement;
using FlameEdge.Hosting;
using FlameEdge.Models.Loading;
using FlameEdge.Running;
using FlameEdge.Topology;

namespace FlameEdge.Planning;

/// <summary>A job of <c>FromCsv</c> or <c>FromRows</c>. It gets its <see cref="TableChoice"/> when it runs and reads its rows.</summary>
/// <param name="Plan">Made the job.</param>
/// <param name="Made">The job before the program changed it. What the program has replaced stays as it is.</param>
internal sealed record OpenJob(JobOutline Plan, JobSpec Made)
{
    /// <summary>False if the program has set the categories.</summary>
    public bool ChoosesCategories { get; init; } = true;

    /// <summary>False if the program has set the rounds.</summary>
    public bool ChoosesTraining { get; init; } = true;

    /// <summary>The job that releases up to 0.5.0 made from the same call, if it had another model. Their runs resume with it.</summary>
    public JobOutline? Former { get; init; }

    /// <summary>The job, marked as open.</summary>
    public JobSpec Job => Made with { Origin = this };

    /// <summary>Makes the job. When trees stop improving, they end by also learning from the held-out rows.</summary>
    /// <param name="categories">The columns of texts that the program names; null to choose them.</param>
    /// <exception cref="TopologyException">The job is invalid.</exception>
    public static OpenJob Of(JobOutline plan, string? encoding = null, IEnumerable<string>? categories = null)
    {
        plan = plan with
        {
            EarlyStop = plan.Model.IsTrees ? JobOutline.EarlyStopOf(plan.Model) : null,
            LearnsHeldOut = true,
            Categories = [.. categories ?? []],
        };
        return new(plan, plan.Read(encoding)) { ChoosesCategories = categories is null };
    }

    /// <summary>Reads the rows of a job that comes from <see cref="Job"/>, and chooses.</summary>
    /// <param name="fetched">Keeps rows from code for the run.</param>
    /// <exception cref="DatasetException">The program's code has failed to give rows that the run needs.</exception>
    public async Task<TableChoice> ChooseAsync(
        JobSpec job,
        FetchedSources fetched,
        DatasetLoader loader,
        CancellationToken cancellationToken
    )
    {
        foreach (var dataset in job.Datasets.Values.Where(static one => one.Source?.Code is not null))
        {
            await fetched.FetchAsync(dataset, cancellationToken);
            if (job.Rounds.QuorumOf(job.Datasets.Count) >= job.Datasets.Count)
            {
                // The run cannot do without these rows, and would only call the failed code again.
                fetched.Of<CopiedRows>(dataset.Source!); // Only datasets with a source get here.
            }
        }

        return TableChoice.Of(job, loader, ChoosesCategories, HasOpenTraining(job), cancellationToken);
    }

    /// <summary>The job with a choice.</summary>
    public JobSpec With(JobSpec job, TableChoice choice)
    {
        if (job.Rounds.WithHeldOut == Made.Rounds.WithHeldOut && !HasOpenScoring(job))
        {
            job = job with { Rounds = job.Rounds with { WithHeldOut = 0 } };
        }

        if (choice.Categories.Count > 0)
        {
            var datasets = DatasetSpec.WithSources(job.Datasets.Values, source => source with { Categories = choice.Categories });
            job = job with { Datasets = job.Datasets.Keys.Zip(datasets).ToDictionary() };
        }

        if (!choice.LacksClasses || !HasOpenTraining(job))
        {
            return job;
        }

        var stepping = (Plan with { TakesSingleSteps = true }).Read();
        return job with
        {
            Training = stepping.Training,
            Optimizer = stepping.Optimizer,
            Rounds = job.Rounds with { Count = stepping.Rounds.Count, EarlyStop = stepping.Rounds.EarlyStop },
        };
    }

    /// <summary>The job that a stored run began with, although its rows may favour another choice by now.</summary>
    public JobSpec Resumed(JobSpec job, StoredRun run)
    {
        var hasOwnColumns = !ChoosesCategories || job.Datasets.Values.Any(static one => one.Source is not { Features: [], Categories: [] });
        var categories = hasOwnColumns || run.Description is null ? [] : DescriptionStore.Parse(run.Description).Categories;
        JobSpec[] jobs =
        [
            With(job, new(categories, LacksClasses: false)),
            With(job, new(categories, LacksClasses: true)),
            .. Formerly(job, Plan with { LearnsHeldOut = false }),
            .. Formerly(job, Former),
        ];
        return Array.Find(jobs, one => JobFingerprint.Of(Expansion.Expand(one)) == run.Fingerprint) ?? jobs[0];
    }

    // A program that chooses the scored rows or the number of rounds gets just these.
    private bool HasOpenScoring(JobSpec job) =>
        job is { Evaluation: null, Model.IsTrees: true }
        && (job.Rounds.Count, job.Model.Trees) == (Made.Rounds.Count, Made.Model?.Trees)
        && job.Datasets.Values.All(one => one.HoldOut == Made.Datasets.Values.First().HoldOut);

    private bool HasOpenTraining(JobSpec job) =>
        ChoosesTraining
        && !Plan.Model.IsTrees
        && ReferenceEquals(job.Training, Made.Training)
        && ReferenceEquals(job.Optimizer, Made.Optimizer)
        && ReferenceEquals(job.Model, Made.Model)
        && (job.Rounds.Count, job.Rounds.EarlyStop) == (Made.Rounds.Count, Made.Rounds.EarlyStop);

    private JobSpec[] Formerly(JobSpec job, JobOutline? plan) =>
        plan?.Read() is { } former
            ?
            [
                job with
                {
                    Graph = former.Graph,
                    Model = former.Model,
                    Training = former.Training,
                    Rounds = job.Rounds == Made.Rounds ? former.Rounds : job.Rounds,
                },
            ]
            : [];
}
