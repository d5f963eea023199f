using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>Compares the monitors' reports with the jobs' versions, to find the problems of models.</summary>
internal static class ModelChecks
{
    private const int LongestReason = 300;

    /// <summary>The jobs whose newest version waits for an operator's decision.</summary>
    public static IEnumerable<ModelProblem> OfJobs(IEnumerable<JobLife> jobs) => WithoutVote(jobs).Concat(Forgetful(jobs));

    private static IEnumerable<ModelProblem> Forgetful(IEnumerable<JobLife> jobs) =>
        from life in jobs
        let job = life.Record.Job
        let version = life.Record.Results.Select(static result => result.Forgetful).FirstOrDefault(static one => one is not null)
        where version is not null
        select new ModelProblem(
            ProblemKinds.ForgottenClass,
            job,
            null,
            null,
            $"{version.NameIn(job)} has learned no row of {FaultText.Listed(version.Forgotten ?? [], most: 3)}, "
                + "so the earlier version stays in use. Add such rows and run the job again. "
                + $"To give the class up, run 'flame-edge job accept {version.NameIn(job)}'"
        );

    private static IEnumerable<ModelProblem> WithoutVote(IEnumerable<JobLife> jobs) =>
        from life in jobs
        let job = life.Record.Job
        let version = life.Record.Results.Select(static result => result.WithoutVote).FirstOrDefault(static one => one is not null)
        where version is not null
        select new ModelProblem(
            ProblemKinds.NoVote,
            job,
            null,
            null,
            $"no gateway has compared {version.NameIn(job)} with the earlier version, which stays in use. "
                + $"Check the sensors, and run 'flame-edge job accept {version.NameIn(job)}' "
                + $"or 'flame-edge job revert {version.NameIn(job)}'"
        );

    /// <summary>The monitors of an agent that cannot use their model, or have refused the current version.</summary>
    public static IEnumerable<ModelProblem> OfAgent(SeenAgent agent, MonitorReports reports, ModelOffers offers)
    {
        foreach (var (dataset, note) in reports.Of(agent))
        {
            var job = note.Job();
            if (note.Fault() is { } fault && !IsFetching(note, offers))
            {
                var remedy = job is null
                    ? "A model that it has already loaded stays until its next start. Replace the file"
                    : $"Run the job '{job}' again";
                var text = $"the monitor cannot use its model: {Cut(fault)}. {remedy}, or correct the monitor's settings";
                yield return new(ProblemKinds.UnusableModel, job, agent.Name, dataset, text);
            }
            else if (job is not null && note.Used() is null && offers.HasNoneLeft(agent, job))
            {
                var text = $"the monitor has no model, because all versions of '{job}' are withdrawn or refused. Run the job again";
                yield return new(ProblemKinds.UnusableModel, job, agent.Name, dataset, text);
            }
            else if (job is not null && offers.CurrentOf(agent, job) is { } current && note.Objection(current) is { } why)
            {
                var text =
                    $"the monitor refuses the job's current version: {Cut(why)}. "
                    + $"Check the labels and run the job again, run 'flame-edge job revert {current}', or name a version in the monitor";
                yield return new(ProblemKinds.RefusedModel, job, agent.Name, dataset, text);
            }
        }
    }

    // A monitor that names a version reports it as missing until its file has arrived.
    private static bool IsFetching(ModelNote note, ModelOffers offers) =>
        note.Refused?.StartsWith("the controller has no model", StringComparison.Ordinal) == true
        && LearnedModelName.Read(note.Model ?? string.Empty) is { Version: not null } name
        && offers.Keeps(name);

    private static string? Cut(string text) => RetainedForm.Cut(text.TrimEnd('.'), LongestReason);
}
