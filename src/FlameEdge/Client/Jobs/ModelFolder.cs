using System.Buffers;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Diagnostics;
using FlameEdge.Federated;
using FlameEdge.Models.Loops;
using FlameEdge.State;

namespace FlameEdge.Client.Jobs;

/// <summary>Writes the models of a job on a fleet into a folder.</summary>
internal static class ModelFolder
{
    private const string Parameters = "model.parameters";
    private const string Network = "model.onnx";
    private const string Predictor = "predictor.onnx";

    /// <summary>Writes the first model into the folder. Of several, each also gets a folder of its own, as in a run.</summary>
    /// <returns>One line for each file that was written or could not be made, and lines that say which models these are.</returns>
    public static async Task<List<string>> WriteAsync(StoredJobContent job, IReadOnlyList<ListedResult> models, string folder)
    {
        List<string> lines = [];
        foreach (var (index, model) in models.Index())
        {
            var (files, notes) = await FilesOfAsync(job, model);
            lines.AddRange(index == 0 ? Write(folder, files, folder) : []);
            lines.AddRange(models.Count > 1 ? Write(Path.Combine(folder, model.Name), files, folder) : []);
            lines.AddRange(notes);
            if (models.Count > 1)
            {
                var also = index == 0 ? $", and so has {Path.GetFullPath(folder)} itself" : "";
                lines.Add($"{model.Name} has the model of the group {model.Group ?? "default"}{also}");
            }

            if (Origin(job.Summary, model) is { } origin)
            {
                lines.Add(origin);
            }
        }

        return lines;
    }

    // The model of the last run needs no remark.
    private static string? Origin(JobSummary summary, ListedResult model) =>
        model switch
        {
            { Version: { } name, Versions: [{ State: VersionState.Trial } tried, ..] } when name != tried.Name =>
                $"this is {name}; the newer {tried.Name} is on trial, and can be fetched by that name",
            { Version: { } name } when model.Document != summary.Document => $"this is {name}, the model of an earlier run",
            { Version: null, Versions: [_, ..] } => "this is the model of an unfinished run; name a version to get a finished one",
            _ when summary is { Versions: null, Earlier: not null } =>
                "this is the model of an earlier run, because the present one has none",
            _ => null,
        };

    private static async Task<(Dictionary<string, ReadOnlyMemory<byte>> Files, IReadOnlyList<string> Notes)> FilesOfAsync(
        StoredJobContent job,
        ListedResult model
    )
    {
        if (model is { Checkpoint: null, Predictor: { } only })
        {
            return (
                new() { [Predictor] = await job.FetchAsync(only) },
                [$"no {Network}: a controller before 0.4.0 has kept only the predictor"]
            );
        }

        var document = await job.DocumentAsync(model.Document);
        var snapshot = await job.SnapshotAsync(model.Checkpoint);
        try
        {
            var learned = await LearnedModel.OfAsync(document, snapshot, job.FetchAsync);
            Dictionary<string, ReadOnlyMemory<byte>> files = new()
            {
                [Parameters] = learned.Parameters,
                [Network] = learned.Files.Network,
                [Predictor] = learned.Files.Predictor,
                [OwnModel.ResultFile] = learned.Weights,
            };
            return (files, learned.Files.Notes);
        }
        catch (Exception error) when (error is TopologyException or ModelMismatchException or PayloadException)
        {
            return (new() { [Parameters] = RunSnapshot.ModelOf(snapshot) }, [$"no {Network}: {error.Message}"]);
        }
    }

    private static List<string> Write(string folder, Dictionary<string, ReadOnlyMemory<byte>> files, string top)
    {
        Directory.CreateDirectory(folder);
        List<string> lines = [];
        foreach (var (name, content) in files.Where(static file => !file.Value.IsEmpty))
        {
            var path = Path.GetFullPath(Path.Combine(folder, name));
            lines.Add(path);
            if (name != OwnModel.ResultFile)
            {
                DurableFile.Write(path, new ReadOnlySequence<byte>(content));
            }
            else if (StartFiles.OfUser.Write(path, content, top) is { } note)
            {
                lines.Add(note);
            }
        }

        return lines;
    }
}
