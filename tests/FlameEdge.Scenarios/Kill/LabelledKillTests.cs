using FlameEdge.Testing.Channels;

namespace FlameEdge.Scenarios.Kill;

/// <summary>A worker dies at a named point of its work, and stays away. <see cref="KillCycles"/> has those that come back.</summary>
[Trait("kill", "labelled")]
[Trait("group", "all")]
public class LabelledKillTests
{
    [Fact(Explicit = true)]
    public async Task Trainers_whose_middle_aggregator_died_with_the_word_learn_of_the_end_from_the_job_itself()
    {
        var job = KillJob.Tree(rounds: 2);
        await using var broker = await Mosquitto.StartAsync();
        await using var fleet = new FleetOfProcesses(job, broker.Port);
        foreach (var worker in job.Workers)
        {
            fleet.Start(worker, worker == "middle_0" ? "middle-ended" : null, isResume: false);
        }

        await fleet.CrashedAsync("middle_0");
        await fleet.EndAsync(except: "middle_0");
    }
}
