using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Repeating;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>Adopts the withdrawn versions from the tasks of earlier epochs, because a backup or a copy may not know them.</summary>
internal static class FormerWithdrawals
{
    /// <summary>Reads each former task once.</summary>
    public static void Adopt(FleetView fleet, IReadOnlyDictionary<string, JobLife> jobs)
    {
        foreach (var agent in fleet.Agents)
        {
            if (agent.FormerTask is not { Withdrawn: { Count: > 0 } withdrawn } task)
            {
                agent.FormerTask = null;
                continue;
            }

            agent.FormerTask = null;
            List<JobRecord> records =
            [
                .. (task.Models?.Keys ?? [])
                    .Concat(agent.Birth?.Uses ?? [])
                    .Select(name => jobs.GetValueOrDefault(LearnedModelName.Read(name)?.Job ?? string.Empty)?.Record)
                    .OfType<JobRecord>()
                    .Distinct(),
            ];

            // One list serves all jobs, and two jobs may have the same file. So only what no job here has rejected is news.
            var known = records.SelectMany(static record => record.Rejected()).Concat(task.Models?.Values ?? []).Where(IsVersion);
            foreach (var version in withdrawn.Where(IsVersion).Except(known.Select(LearnedModelName.VersionOf)).Reverse().ToList())
            {
                records.ForEach(record => Adopt(record, version));
            }
        }
    }

    private static bool IsVersion(string? text) => LearnedModelName.Read($"job@{text}") is not null;

    private static void Adopt(JobRecord record, string name)
    {
        var isListed = false;
        foreach (var result in record.Results)
        {
            var version = result.Versions.Find(one => one.Predictor?.StartsWith(name, StringComparison.Ordinal) == true);
            isListed |= version is not null;
            if (version is { IsUsable: true, IsRestored: false })
            {
                VersionChanges.Withdraw(record, result, version, "it was withdrawn after this controller's state was stored");
                RunNotes.NoteRevert(record);
            }
        }

        if (!isListed)
        {
            record.Drop(name);
        }
    }
}
