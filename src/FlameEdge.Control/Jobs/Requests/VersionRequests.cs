using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Repeating;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Requests;

/// <summary>Carries out an operator's decision on one version of a job.</summary>
internal static class VersionRequests
{
    /// <summary>Withdraws or accepts the version that the request names.</summary>
    /// <returns>The withdrawn version, if any, or else why the request is refused.</returns>
    public static (IReadOnlyList<string>? Withdrawn, string? Refusal) Decide(JobRecord record, DesiredJob request)
    {
        var isAccepted = request.State == "accepted";
        var name = LearnedModelName.Read(request.Version is null && isAccepted ? record.Job : $"{record.Job}@{request.Version}");
        if (name is null)
        {
            return (null, $"'{request.State}' needs a version of 8 to 64 hexadecimal digits, such as \"version\":\"3fa1c0de\"");
        }

        var found = (
            from result in record.Results
            from version in result.Versions
            where name.Version is null ? version == (result.Forgetful ?? result.OnTrial ?? result.WithoutVote) : version.Has(name)
            select (Result: result, Version: version)
        ).ToList();
        if (found.Count == 0)
        {
            var what = name.Version is null ? $"no version of '{name}' waits for a vote" : $"the controller has no version '{name}'";
            return (null, $"{what}; 'flame-edge job show {record.Job}' lists the versions");
        }

        return isAccepted ? (null, Accept(record, found)) : ([Withdraw(record, found)], null);
    }

    /// <summary>Ends the refusal of a revert with the command that withdraws the only version; empty if there is none.</summary>
    public static string Advice(JobRecord record) =>
        record.Results.Select(static result => result.Newest).FirstOrDefault(static version => version is not null) is { } only
            ? $"; 'flame-edge job revert {only.NameIn(record.Job)}' withdraws this one, and leaves monitors without a model"
            : string.Empty;

    private static bool IsUndecided(ResultRecord result, StoredVersion version) =>
        version == result.OnTrial
        || (
            version.HasNoVote
            && result.Versions.IndexOf(version) < result.Versions.FindIndex(static one => one.State == VersionState.Accepted)
        )
        || version == result.WithoutVote
        || version == result.Forgetful;

    private static string? Accept(JobRecord record, List<(ResultRecord Result, StoredVersion Version)> found)
    {
        if (!found.Exists(static one => IsUndecided(one.Result, one.Version) || one.Version == one.Result.Current))
        {
            var name = found[0].Version.NameIn(record.Job);
            return $"{name} waits for no vote. To use it again, fetch it with 'flame-edge job show {name} --out DIR', "
                + "and submit that file with rounds.count=0";
        }

        foreach (var (result, version) in found.Where(static one => IsUndecided(one.Result, one.Version)))
        {
            VersionChanges.Accept(record, result, version);
        }

        return null;
    }

    private static string Withdraw(JobRecord record, List<(ResultRecord Result, StoredVersion Version)> found)
    {
        foreach (var (result, version) in found)
        {
            VersionChanges.Withdraw(record, result, version, VersionChanges.TakenBack);
        }

        if (found.Exists(one => one.Version.Serial == record.Serial))
        {
            RunNotes.NoteRevert(record);
        }

        return found[0].Version.NameIn(record.Job);
    }
}
