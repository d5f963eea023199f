using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Models.Loops;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Requests;

/// <summary>Checks a submission before anything is stored or fetched.</summary>
internal static class SubmissionChecks
{
    private const int MaxFiles = 256;
    private const int ListedProblems = 10;

    /// <summary>Why the submission is refused; null if it is accepted.</summary>
    /// <param name="known">The existing job of this name.</param>
    /// <param name="onBoard">Datasets that agents have.</param>
    /// <param name="kinds">Custom kinds that agents have.</param>
    public static string? Fault(
        Submission submission,
        JobRecord? known,
        IReadOnlyList<DatasetOnBoard> onBoard,
        IReadOnlyCollection<string> kinds
    )
    {
        var text = submission.Wish.Text!.Value; // A submission always has a text.
        var problems = new SpecProblems();
        if (JobText.Check(text, onBoard, problems) is not { } job)
        {
            return $"the job cannot work as written: {string.Join("; ", problems.All.Take(ListedProblems))}"
                + $"{(problems.Count > ListedProblems ? $"; and {problems.Count - ListedProblems} more" : "")}";
        }

        if (job.Name.Value != submission.Job)
        {
            return $"the job file has the name '{job.Name}', but was submitted as '{submission.Job}'; use the same name";
        }

        if (job.Model is { IsOnlyWeights: true, Path: null })
        {
            return OwnModel.MissingPath().Message;
        }

        if (MissingKind(job, kinds) is var (family, kind, title))
        {
            string[] names =
            [
                .. BuiltInKinds
                    .Of(family)
                    .Union(
                        kinds.Where(id => id.StartsWith($"{family}/", StringComparison.Ordinal)).Select(id => id[(family.Length + 1)..])
                    ),
            ];
            var remedy = family == BuiltInKinds.Loss ? $". Use one of these, or {OwnLosses.HowToRegister(kind)}" : "";
            return names.Length == 0
                ? $"no agent has the {title}; a gateway's owner names its command under 'trainers' in the agent's configuration"
                : $"no agent has the {title}; known are {string.Join(", ", names)}{problems.Hint(kind, names)}{remedy}";
        }

        if (job.Graph.Channels.FirstOrDefault(job.IsInMemory) is { } channel)
        {
            return $"channel '{channel.Name}' is in memory, and a fleet's workers do not share one: write backend: mqtt, "
                + "or tcp to let its agents meet directly";
        }

        if (
            submission.Wish.Files is { } files
            && (files.Count > MaxFiles || files.Any(file => !IsRelative(file.Key) || !IsHash(file.Value)))
        )
        {
            return $"files must be at most {MaxFiles} relative paths, each with a SHA-256 in lower-case hex";
        }

        return known is { Outcome: null } && !IsSame(known, submission.Wish) && JobText.Differences(known.Text, text) is { Count: > 0 } keys
            ? $"a job of this name runs and differs in {string.Join(", ", keys)}: only datasets, rounds and fleet can change while it "
                + "runs; stop it first, or give this one another name. To go on from the stopped model, submit with fleet.repeat"
            : null;
    }

    /// <summary>The family and name of each kind that an agent's program adds, including its engines.</summary>
    public static IEnumerable<string> KindsOf(AgentBirth? agent) =>
        agent is null ? [] : [.. agent.Kinds ?? [], .. agent.Runtimes.Keys.Select(static name => $"{BuiltInKinds.Runtime}/{name}")];

    /// <summary>True if the request has the same text and files as the stored job.</summary>
    public static bool IsSame(JobRecord record, DesiredJob wish) =>
        JsonNode.DeepEquals(JsonObject.Create(record.Text), JsonObject.Create(wish.Text!.Value)) // A submission always has a text.
        && HasSameFiles(record, wish);

    /// <summary>True if the request differs from the stored job, but only in the encoding of its tables.</summary>
    public static bool OnlyNamesEncoding(JobRecord record, DesiredJob wish) =>
        !IsSame(record, wish)
        && HasSameFiles(record, wish)
        && JsonNode.DeepEquals(WithoutEncodings(record.Text), WithoutEncodings(wish.Text!.Value)); // A submission always has a text.

    private static bool HasSameFiles(JobRecord record, DesiredJob wish) =>
        record
            .Files.OrderBy(file => file.Key, StringComparer.Ordinal)
            .SequenceEqual((wish.Files ?? new Dictionary<string, string>()).OrderBy(file => file.Key, StringComparer.Ordinal));

    private static JsonObject? WithoutEncodings(JsonElement text)
    {
        var job = JsonObject.Create(text);
        foreach (var entry in (job?["datasets"] as JsonArray ?? []).OfType<JsonObject>())
        {
            if (entry["csv"] is JsonObject csv && csv.Remove("encoding") && csv.Count == 0)
            {
                entry.Remove("csv");
            }
        }

        return job;
    }

    // A missing built-in engine is no error, because an agent that has it may connect later.
    private static (string Family, string Kind, string Title)? MissingKind(JobSpec job, IReadOnlyCollection<string> kinds) =>
        job
            .Graph.Roles.SelectMany(job.OwnKindsOf)
            .Select(static kind => (kind.Family, kind.Name, kind.Title))
            .Concat(
                job.Graph.Roles.Select(role => job.TrainingOf(role.Name).Runtime)
                    .OfType<string>()
                    .Except(BuiltInKinds.Of(BuiltInKinds.Runtime))
                    .Select(static name => (BuiltInKinds.Runtime, name, $"engine '{name}'"))
            )
            .Where(kind => !kinds.Contains($"{kind.Item1}/{kind.Item2}"))
            .Cast<(string, string, string)?>()
            .FirstOrDefault();

    private static bool IsRelative(string path) =>
        path.Length is > 0 and <= 512
        && path[0] != '/'
        && !path.Contains('\\', StringComparison.Ordinal)
        && !path.Contains('\0', StringComparison.Ordinal)
        && !path.Split('/').Contains("..");

    private static bool IsHash(string hash) => hash.Length == 64 && hash.All(char.IsAsciiHexDigitLower);
}
