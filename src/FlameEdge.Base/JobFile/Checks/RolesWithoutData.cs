using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Removes a data consumer that has no datasets, together with its channels, if other consumers have data.</summary>
internal static class RolesWithoutData
{
    public static void LeaveOut(JobDraft job, SpecProblems problems)
    {
        foreach (var role in job.Roles.Where(role => role is { IsDataConsumer: true, DatasetGroups.Count: 0 }).ToList())
        {
            var channels = job.Channels.Where(channel => channel.Pair.Any(end => end.Value == role.Name.Value)).ToList();
            if (
                !job.Roles.Exists(other => other is { IsDataConsumer: true, DatasetGroups: null or { Count: > 0 } })
                || !OthersKeepOne(job, role, channels)
            )
            {
                continue; // The later checks report what is missing.
            }

            job.Roles.Remove(role);
            job.Channels.RemoveAll(channels.Contains);
            var names = channels.Select(channel => channel.Name.Value).ToHashSet(StringComparer.Ordinal);
            foreach (var other in job.Roles.Where(other => other.Associations is not null))
            {
                other.Associations =
                [
                    .. other.Associations!.Select(association =>
                        association with
                        {
                            Groups = [.. association.Groups.Where(entry => !names.Contains(entry.Channel.Value))],
                        }
                    ),
                ]; // The loop takes only roles whose associations are not null.
            }

            problems.Note($"{role} learns from data but has no datasets; it is left out, and with it {string.Join(", ", channels)}");
        }
    }

    private static bool OthersKeepOne(JobDraft job, RoleDraft role, List<ChannelDraft> channels) =>
        channels
            .SelectMany(channel => channel.Pair)
            .Where(end => end.Value != role.Name.Value)
            .All(end => job.Channels.Exists(channel => !channels.Contains(channel) && channel.Pair.Any(other => other.Value == end.Value)));
}
