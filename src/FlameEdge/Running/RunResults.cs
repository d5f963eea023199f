using System.Buffers;
using System.Text.Json;
using FlameEdge.Collaborative.Results;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Files;
using FlameEdge.Methods;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loops;
using FlameEdge.Models.Modules;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.OnlyScoring;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Onnx.Predicting.Modules;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Running;

/// <summary>
/// Records how the job ended, and writes <c>result.json</c>, <c>model.parameters</c>, <c>model.onnx</c>, <c>predictor.onnx</c> and any
/// plots. If the job has several experiments, each gets a folder named after its top aggregator. So does each Canoe site.
/// </summary>
internal sealed class RunResults(
    string folder,
    JobPlan plan,
    Func<string> runtime,
    Func<JobResult, IEnumerable<(string Name, Action<string> Write)>>? plots
) : IJobObserver, ISiteResults
{
    /// <summary>The file with the workers' events, one JSON object per line.</summary>
    public const string EventsFile = "events.jsonl";

    /// <summary>The plot of the feature importance of trees.</summary>
    public const string ImportanceFile = "importance.png";

    private static readonly string[] s_curves = ["accuracy.png", "loss.png", "error.png"];

    private readonly Lock _gate = new();
    private readonly Dictionary<WorkerId, EndedSite> _sites = [];

    /// <summary>
    /// One record for each top aggregator that ran here and ended the run. There are several only if the job has several experiments.
    /// </summary>
    public IReadOnlyList<JobResult> Results { get; private set; } = [];

    /// <summary>The Canoe sites that have ended here, in the order of the plan.</summary>
    public IReadOnlyList<EndedSite> Sites
    {
        get
        {
            lock (_gate)
            {
                return [.. plan.Workers.Select(worker => _sites.GetValueOrDefault(worker.Id)).OfType<EndedSite>()];
            }
        }
    }

    /// <inheritdoc cref="RunRequest.Doubts"/>
    public Func<DataDescription?, IEnumerable<string>>? Doubts { get; init; }

    /// <summary>Frees what the run has read, before the plots of its only experiment need the memory.</summary>
    public Action? Release { get; set; }

    /// <summary>The results of the run before this one; null to delete only files that this run's results replace.</summary>
    public FormerResults? Former { get; init; }

    /// <summary>True if a failed run writes to <c>failed/</c> when the folder has an earlier run's model.</summary>
    public bool KeepsEarlierModel { get; init; }

    /// <summary>Turns the name of a site's file into its place, as people see it. By default, it is the full path.</summary>
    public Func<string, string> PlaceOf { get; init; } = name => Path.Combine(folder, name);

    /// <summary>Files written, by name.</summary>
    public IReadOnlyList<string> Files { get; set; } = [];

    /// <summary>Warnings about the files and reasons for missing ones, one line each.</summary>
    public IReadOnlyList<string> Notes { get; private set; } = [];

    public void Say(WorkerId worker, string line)
    {
        // Text lines are not part of the results.
    }

    /// <summary>Deletes the results of the former run. That waits for this run's first result, so that a stop costs no model.</summary>
    public void DeleteFormer()
    {
        lock (_gate)
        {
            if (Former?.Delete() is { } fault)
            {
                Notes = [.. Notes, fault];
            }
        }
    }

    public void RoundEnded(WorkerId worker, RoundResult round)
    {
        // The rounds come with the job's end.
    }

    public void RoundProgress(WorkerId worker, int round, int present, int counted, int expected)
    {
        // Progress is not part of the results.
    }

    /// <summary>True if workers have reported events, which are in <see cref="EventsFile"/>.</summary>
    public bool HasEvents { get; private set; }

    public void Happened(WorkerId worker, JobEvent happened)
    {
        lock (_gate)
        {
            HasEvents = true;
            using var file = BusyFile.Retry(() =>
                File.Open(Path.Combine(folder, EventsFile), FileMode.Append, FileAccess.Write, FileShare.Read)
            );
            file.Write([.. happened.Json.Span, (byte)'\n']);
        }
    }

    public void JobEnded(WorkerId worker, JobEnd end)
    {
        var experiment = plan.Servers.Count > 1 ? plan.Experiment(plan.Find(worker)!) : null; // The worker has run, so the plan has it.
        (experiment is null ? Release : null)?.Invoke();
        string[] more = end.State == "completed" ? [.. Doubts?.Invoke(end.Description) ?? []] : [];
        var result = new JobResult
        {
            Job = plan.Job.Name.Value,
            Title = plan.Job.Title,
            State = end.State,
            Reason = ModelDoubts.After(end.Reason, more),
            Doubts = end.Doubts.Count + more.Length > 0 ? [.. end.Doubts, .. more] : null,
            Runtime = runtime(),
            Server = experiment is null ? null : worker.Value,
            Workers = experiment?.Count ?? plan.Workers.Count,
            Model = end.Model.ContentHash(),
            Data = end.Data is { } data ? JsonElement.Parse(DescriptionText.Write(data)) : null,
            Importance = end.Importance,
            Delays = end.Delays,
            FormerAccuracy = end.Start?.Accuracy,
            FormerCoverage = end.Start?.Coverage,
            FormerNumbers = end.Start?.Numbers,
            Rounds = end.Rounds,
        };
        DeleteFormer();
        lock (_gate)
        {
            var files = new List<string>();
            var place = experiment is null ? string.Empty : $"{worker}/";
            if (KeepsEarlierModel && end.State != "completed" && File.Exists(Path.Combine(folder, place, "model.parameters")))
            {
                place += "failed/";
            }

            Directory.CreateDirectory(Path.Combine(folder, place));
            WriteModel(
                end.Model,
                end.Exporter,
                end.HasDiverged ? null : end.Description,
                OriginOf(end.Model, end.Rounds.Count > 0 ? end.Rounds[^1].Round : 0) with
                {
                    Limit = ModelFiles.LimitOf(end.Rounds),
                },
                $"{place}model",
                $"{place}predictor",
                files
            );
            WritePlots(result, place, files);
            Write($"{place}result.json", JsonSerializer.SerializeToUtf8Bytes(result, RoundsJson.Default.JobResult), files);
            Files = [.. files, .. Files];
            Results = [.. Results, result];
        }
    }

    /// <summary>
    /// Writes a client's own model: <c>personal/WORKER.parameters</c>, <c>WORKER.onnx</c> and <c>WORKER.predictor.onnx</c>, and
    /// <c>WORKER.json</c> with its scores.
    /// </summary>
    public void PersonalModelEnded(WorkerId worker, PersonalModel end)
    {
        DeleteFormer();
        lock (_gate)
        {
            Directory.CreateDirectory(Path.Combine(folder, "personal"));
            var files = new List<string>();
            var name = $"personal/{worker}";
            WriteModel(end.Model, end.Exporter, end.Description, OriginOf(end.Model, end.Round), name, $"{name}.predictor", files);
            Write(
                $"{name}.json",
                JsonSerializer.SerializeToUtf8Bytes(new PersonalResult(end.Kind, end.Own, end.Shared), PersonalJson.Default.PersonalResult),
                files
            );
            Files = [.. Files, .. files];
        }
    }

    /// <summary>Writes a site's <c>SITE/predictor.onnx</c>, and <c>SITE/site.json</c> with its score and loans.</summary>
    public string Store(WorkerId worker, SiteResult result)
    {
        var file = SiteFile.Of(plan.Job, result);
        DeleteFormer();
        lock (_gate)
        {
            Directory.CreateDirectory(Path.Combine(folder, worker.Value));
            List<string> files = [];
            Write($"{worker}/site.json", result.Summary.ToJson(), files);
            foreach (var name in SiteFile.Names)
            {
                WriteOrRemove($"{worker}/{name}", name == file.Name ? file.Content : null, files);
            }

            _sites[worker] = new(worker, result.Summary, result.Description, file.Name);
            Files = [.. Files.Union(files)];
            Notes = [.. Notes.Union(file is { Lack: null } && result.Description is { } data ? InputPrecision.Warnings(data) : [])];
        }

        string?[] parts =
        [
            file.Name is null ? null : $"its model is {PlaceOf($"{worker}/{file.Name}")}",
            file.Lack is null ? null : $"it has no {SiteFile.Predictor}, because {file.Lack}",
        ];
        return string.Join("; ", parts.OfType<string>());
    }

    // A solved model has only one score, which makes no curve.
    private void WritePlots(JobResult result, string place, List<string> files)
    {
        var isSolved = plan.Job.Method.Scoring == ScoringMode.AtTheEnd || result.Rounds is [.., { Numbers: [{ IsOfPatches: true }] }];
        var skipped = isSolved ? s_curves : [];
        foreach (var name in skipped.Append(ImportanceFile))
        {
            WriteOrRemove(place + name, null, files);
        }

        foreach (var (name, write) in (plots?.Invoke(result) ?? []).Where(plot => !skipped.Contains(plot.Name)))
        {
            Produce(place + name, write, files);
        }
    }

    private ModelOrigin OriginOf(ParameterSet model, int round) => new(plan.Job.Name.Value, round, model.ContentHash());

    private void WriteModel(
        ParameterSet model,
        IModelExporter? exporter,
        DataDescription? description,
        ModelOrigin origin,
        string name,
        string predictor,
        List<string> files
    )
    {
        if (exporter is OwnModel own)
        {
            WriteWeights(model, stream => own.Write(stream, model.Values), name, predictor, files);
            return;
        }

        if (exporter is ModuleModel module)
        {
            var metadata = ModuleMetadata.Of(description, plan.Job.Training.Loss, origin);
            WriteWeights(model, stream => module.Write(stream, metadata), name, predictor, files);
            Notes = [.. Notes.Union(description is null ? [] : ModelFiles.WarningsOf(description, origin))];
            return;
        }

        var encoded = ModelWriter.Encode(UpdateCodec.Plain, model);
        Write($"{name}.parameters", encoded, files);
        WriteOrRemove($"{name}.safetensors", null, files);
        if (
            exporter is IOnnxNetwork trainer
            && description is not null
            && ModelWriters.Of(trainer, description, plan.Job.Training.Loss, origin) is { } writers
        )
        {
            PendingFile.Write(Path.Combine(folder, $"{name}.onnx"), writers.Network);
            PendingFile.Write(Path.Combine(folder, $"{predictor}.onnx"), writers.Predictor);
            files.AddRange($"{name}.onnx", $"{predictor}.onnx");
            Notes = [.. Notes, .. ModelFiles.WarningsOf(description, origin).Except(Notes)];
            return;
        }

        var network = exporter is null or ScoredFile ? null : Exported($"{name}{exporter.Extension}", exporter.Export);
        if (network is not null && exporter!.Extension != ".onnx") // The exporter made the network, so it is not null.
        {
            Write($"{name}{exporter.Extension}", network, files);
            network = null;
        }

        var made = exporter is ScoredFile file
            ? ModelFiles.Of(plan.Job, description, file, origin)
            : ModelFiles.Of(plan.Job, description, network, network is null ? encoded.ToArray() : default, origin);
        WriteOrRemove($"{name}.onnx", made.Network, files);
        WriteOrRemove($"{predictor}.onnx", made.Predictor, files);
        Notes = [.. Notes, .. made.Notes.Except(Notes)];
    }

    // Users' own networks are often large, so they are written without a copy in memory.
    private void WriteWeights(ParameterSet model, Action<Stream> write, string name, string predictor, List<string> files)
    {
        DurableFile.Write(Path.Combine(folder, $"{name}.parameters"), ModelWriter.Encode(UpdateCodec.Plain, model));
        PendingFile.Write(Path.Combine(folder, $"{name}.safetensors"), write);
        files.AddRange($"{name}.parameters", $"{name}.safetensors");
        WriteOrRemove($"{name}.onnx", null, files);
        WriteOrRemove($"{predictor}.onnx", null, files);
    }

    // Deletes a leftover file of an earlier run, which would be mistaken for a result of this one.
    private void WriteOrRemove(string name, byte[]? content, List<string> files)
    {
        if (content is not null)
        {
            Write(name, content, files);
        }
        else if (File.Exists(Path.Combine(folder, name)) && Former?.IsInput(Path.Combine(folder, name)) != true)
        {
            Remove(Path.Combine(folder, name));
        }
    }

    private static void Remove(string path) => DurableFile.Change(path, () => BusyFile.Delete(path));

    // External writers use a temporary name first, so that a half-written file never has a result's name.
    private void Produce(string name, Action<string> write, List<string> files) => Write(name, Exported(name, write), files);

    private byte[] Exported(string name, Action<string> write)
    {
        var unfinished = Path.Combine(folder, $".{name.Replace('/', '-')}.unfinished");
        try
        {
            write(unfinished);
            return File.ReadAllBytes(unfinished);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new StateException(
                $"{Path.Combine(folder, name)} cannot be written: {error.Message.TrimEnd('.')}. Free space or choose another folder with --out.",
                error
            );
        }
        finally
        {
            DurableFile.TryDelete(unfinished);
        }
    }

    private void Write(string name, ReadOnlyMemory<byte> content, List<string> files) =>
        Write(name, new ReadOnlySequence<byte>(content), files);

    private void Write(string name, ReadOnlySequence<byte> content, List<string> files)
    {
        DurableFile.Write(Path.Combine(folder, name), content);
        files.Add(name);
    }
}
