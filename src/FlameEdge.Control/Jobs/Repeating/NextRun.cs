using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Repeating;

/// <summary>The next run of a job: when it begins, what it takes over, and which model it starts from.</summary>
internal static class NextRun
{
    private const string Repeat = "repeat";

    /// <summary>When the next run starts; null if the job is running, does not repeat, was stopped, or has a model on trial.</summary>
    public static DateTimeOffset? TimeOf(JobLife life) =>
        life.Record is { Outcome: not null, Wish: DesiredState.Run, OverSince: { } end }
        && life.Record.Results.TrueForAll(static result => result.OnTrial is null)
            ? life.Record.Learning?.Due ?? end + life.FleetSettings.Repeat
            : null;

    /// <summary>Creates the record of the next run.</summary>
    public static JobRecord Of(JobRecord former, string generation, Moment now) =>
        new()
        {
            Job = former.Job,
            Generation = generation,
            Request = former.Request,
            Text = former.Learning?.Text ?? former.Text,
            Files = former.Learning?.Files ?? former.Files,
            Submitted = now.World,
            IsByDevice = true,
            LearnsWholeFile = former.Learning?.LearnsWholeFile ?? former.LearnsWholeFile,
            ModelFileBytes = former.Learning?.ModelFileBytes ?? former.ModelFileBytes,
            Replaced = former.Replaced,
        };

    /// <summary>Passes a job's results from one run to the next, and chooses the model that it starts from.</summary>
    public static void Inherit(JobRecord former, JobRecord next)
    {
        next.Serial = former.Serial + 1;
        next.Run =
            OriginOf(former) == OriginOf(next) ? former.Run + 1
            : former.Learning is { } paused && HashOfOrigin(paused.Text, paused.Files) == OriginOf(next) ? paused.Run + 1
            : 1;
        next.Requests = former.Requests;
        next.Series = former.Series;
        next.WithdrawnRuns = former.WithdrawnRuns;
        next.Dropped = former.Dropped;
        next.Results = former.Results;
        next.VersionLists = former.VersionLists;
        next.IsUsedLive = former.IsUsedLive;
        next.FollowedUntil = former.FollowedUntil;
        foreach (var result in next.Results)
        {
            UnfinishedModels.Keep(former, result);
            result.Run = new();
        }

        ChooseStart(next);
    }

    /// <summary>Chooses the model that a repeating job goes on from: that of a stopped run, unless a version is newer.</summary>
    public static void ChooseStart(JobRecord record)
    {
        if (!LearnsAgain(record))
        {
            return;
        }

        record.Start = null;
        record.StartNote = null;
        var stopped = UnfinishedModels.Stopped(record).Select(static run => run.ToList()).ToList();
        var serial = record.Results.Max(static result => result.Newest?.Serial);
        var results = record.Results.FindAll(result => result.Newest?.Serial == serial);
        if (stopped.Find(run => ObstacleOf(record, run[0], run.Count) is null) is [var fitting])
        {
            StartFrom(record, fitting, results: 1, $"this run started from {fitting.NameIn(record.Job)}, the model of a stopped run");
        }
        else if (results is [{ Newest: { } newest } first, ..])
        {
            var version = first.Current ?? newest;
            var note = $"this run started from {version.NameIn(record.Job)}, because {newest.NameIn(record.Job)} was still on trial";
            StartFrom(record, version, results.Count, version == newest ? null : note);
        }
        else if (stopped is [var last, ..])
        {
            StartFrom(record, last[0], last.Count, note: null);
        }
    }

    /// <summary>True if the run learns, and another will follow.</summary>
    public static bool LearnsAgain(JobRecord record) =>
        JobText.ValueOf(record.Text, "fleet", Repeat) is not null && !JobText.OnlyScores(record.Text);

    /// <summary>Names the copies of rows that a repeating run learns. The series has the form of a generation, but is none.</summary>
    public static void NameCopies(JobRecord record)
    {
        if (LearnsAgain(record))
        {
            record.Series ??= ContentExchange.HashOf(Encoding.UTF8.GetBytes(record.Generation))[..record.Generation.Length];
        }

        // A run without 'repeat' can get it while it learns, and then reads the copies of earlier runs.
        record.Copies = record.Series is null ? null : new(record.Serial, record.WithdrawnRuns ?? []);
    }

    /// <summary>A hash of what decides a job's first model: its section <c>model</c>, the file that this names, and the seed.</summary>
    public static string OriginOf(JobRecord record) => HashOfOrigin(record.Text, record.Files);

    /// <summary>
    /// Removes the keys that only controllers need from a job's text. The hashes of stored documents depend on that.
    /// </summary>
    public static JsonElement TextForAgents(JsonElement text) =>
        JsonObject.Create(text) is { } job && job["fleet"] is JsonObject fleet && (fleet.Remove(Repeat) | fleet.Remove("canary"))
            ? JsonSerializer.SerializeToElement(job, FleetJson.Default.JsonObject)
            : text;

    private static string HashOfOrigin(JsonElement text, Dictionary<string, string> files)
    {
        var job = JsonObject.Create(text);
        var file = JobText.ValueOf(text, "model", "path") is { } path ? files.GetValueOrDefault(path) : null;
        return ContentExchange.HashOf(Encoding.UTF8.GetBytes($"{Sorted(job?["model"])} {file} {job?["seed"]}"))[..16];
    }

    private static void StartFrom(JobRecord record, StoredVersion version, int results, string? note)
    {
        var obstacle = ObstacleOf(record, version, results);
        if (obstacle is null && version.Source is { IsGiven: false } source)
        {
            record.Start = new(source.Checkpoint, version.NameIn(record.Job), version.Score);
        }

        record.StartNote =
            obstacle is not null ? $"this run began anew, because {obstacle}"
            : JobText.KindOfModel(record.Text) == ModelSpec.TreesKind ? "each run grows new trees"
            : note;
    }

    private static string? ObstacleOf(JobRecord record, StoredVersion version, int results) =>
        results > 1 ? "each group of the last run has its own model"
        : version.Source is null ? $"the controller has only the predictor of {version.NameIn(record.Job)}"
        : version.Source.Origin != OriginOf(record) ? $"its model or seed is not that of {version.NameIn(record.Job)}"
        : null;

    // The order of keys and the quotes around a value make no other model.
    private static string Sorted(JsonNode? node) =>
        node switch
        {
            JsonObject map =>
                $"{{{string.Join(',', map.Select(static one => $"{one.Key}:{Sorted(one.Value)}").Order(StringComparer.Ordinal))}}}",
            JsonArray list => $"[{string.Join(',', list.Select(Sorted))}]",
            _ => $"{node}",
        };
}
