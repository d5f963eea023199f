using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Results;

namespace FlameEdge.Control.Jobs.Repeating;

/// <summary>Starts jobs again when their next run is due. If the controller has missed several runs, it starts only one.</summary>
/// <param name="jobs">All jobs.</param>
/// <param name="name">Makes the name of a job's next generation.</param>
/// <param name="begin">Starts a run.</param>
internal sealed class Repeater(IReadOnlyDictionary<string, JobLife> jobs, Func<string, string> name, Action<JobRecord> begin)
{
    private static readonly TimeSpan s_checkInterval = TimeSpan.FromSeconds(1);

    /// <summary>Starts the runs that are due.</summary>
    public void Step(Moment now, Effects effects)
    {
        foreach (
            var life in jobs
                .Values.Where(static life => life.IsOver && (life.FleetSettings.Repeat is not null || life.Record.Learning is not null))
                .ToList()
        )
        {
            if (life.Record.OverSince > now.World)
            {
                // The clock was ahead when the run ended. Without this correction, the next run might wait for years.
                life.Record.OverSince = now.World;
            }

            if (NextRun.TimeOf(life) is not { } next)
            {
                continue;
            }

            if (next > now.World)
            {
                effects.Due(next - now.World);
                continue;
            }

            if (AwaitsLastModel(life))
            {
                effects.Due(s_checkInterval);
                continue;
            }

            begin(NextRun.Of(life.Record, name(life.Record.Job), now));
            effects.HasWaste = true;
        }
    }

    // An aggregator reports its end once it has sent its last checkpoint. The controller may not have stored or judged that yet.
    private static bool AwaitsLastModel(JobLife life) =>
        life.IsCheckpointArriving || life.Progress.IsMakingModel || life.Record.Phase is JobPhase.Stopping || VersionChanges.AreDue(life);
}
