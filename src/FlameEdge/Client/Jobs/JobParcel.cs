using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Agent.Reading;
using FlameEdge.Channels;
using FlameEdge.Control.Content;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.JobFile;
using FlameEdge.Models.Loops;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Running;
using FlameEdge.Topology;

namespace FlameEdge.Client.Jobs;

/// <summary>A job as it is submitted: its text as JSON, and the files that it needs by their hashes.</summary>
/// <param name="Job">The job's name.</param>
/// <param name="Text">The job, in which the packed files have the paths that they will have on the agents.</param>
/// <param name="Files">Maps each path in the text to its SHA-256.</param>
/// <param name="Content">Maps each SHA-256 to a function that reads the local file.</param>
internal sealed record JobParcel(
    JobId Job,
    JsonElement Text,
    IReadOnlyDictionary<string, string> Files,
    IReadOnlyDictionary<string, Func<byte[]>> Content
)
{
    private const long LargestFile = 512L << 20;

    /// <summary>The frozen base that is not sent: its hashes as text, and its local file. Null if the job has none.</summary>
    public (string Hashes, string Path)? Base { get; private init; }

    /// <summary>Where a submission notes the file of <see cref="Base"/>.</summary>
    public StartFiles StartFiles { get; init; } = StartFiles.OfUser;

    /// <summary>Reads a job and packs it.</summary>
    /// <inheritdoc cref="Of"/>
    /// <exception cref="TopologyException">The job is invalid.</exception>
    public static JobParcel Read(string path, bool isWithData)
    {
        var reading = new JobSource(YamlSpecReader.Read).Read(path, [], programs: null);
        return reading.Plan is null ? throw new TopologyException(string.Join('\n', reading.Found.All)) : Of(reading, path, isWithData);
    }

    /// <summary>Reads a job that has no folder, and so cannot bring files along.</summary>
    /// <param name="text">The job file's text, YAML or JSON.</param>
    /// <param name="name">Name of the text in messages.</param>
    /// <exception cref="TopologyException">The job is invalid or needs a model file.</exception>
    public static JobParcel OfText(string text, string name)
    {
        var reading = new JobSource(YamlSpecReader.Read).ReadText(text, name);
        return reading.Plan is not { } plan ? throw new TopologyException(string.Join('\n', reading.Found.All))
            : plan.Job.Model?.Path is { } file
                ? throw new TopologyException(
                    $"{name} needs the model file '{Path.GetFileName(file)}', which cannot be sent with a text. "
                        + "Use 'flame-edge job submit' with the job's folder"
                )
            : Of(reading, Path.DirectorySeparatorChar.ToString(), isWithData: false);
    }

    /// <summary>
    /// Packs the job with its model file. Packs data files only if <paramref name="isWithData"/> is true, because data usually stays on the
    /// agents.
    /// </summary>
    /// <exception cref="DatasetException">A file is missing or too large.</exception>
    /// <exception cref="ModelMismatchException">The model file is not a valid model, or is too large for the job's messages.</exception>
    public static JobParcel Of(JobReading reading, string path, bool isWithData)
    {
        var root = reading.Text
            ?? throw new TopologyException(
                "a folder in Flame's format cannot be submitted; write the job in our own format (docs/job-file.md)"
            );
        using var written = new StringWriter();
        using (var json = new JsonText(written))
        {
            SpecJson.Write(json, root);
        }

        var text = JsonNode.Parse(written.ToString())!.AsObject(); // A job is a mapping, so Parse does not return null.
        // The full path of a file always has a folder.
        var folder = Directory.Exists(path) ? Path.GetFullPath(path) : Path.GetDirectoryName(Path.GetFullPath(path))!;
        var files = new SortedDictionary<string, string>(StringComparer.Ordinal);
        var content = new Dictionary<string, Func<byte[]>>(StringComparer.Ordinal);
        var job = reading.Plan!.Job; // A reading that has a text also has a plan.
        var readModel = ReaderOf(job.Model, isWithData);
        JobSizes.Require(job, MessageRoute.OfFleet);
        var trained = WithoutBase(job.Model);
        if (trained is { } sent && text["model"] is JsonObject model)
        {
            model["path"] = JsonValue.Create(Added(sent.Base.Path, sent.Content, () => sent.Content));
        }
        else
        {
            Pack(text["model"], "path", readModel);
        }

        foreach (var dataset in isWithData ? (text["datasets"] as JsonArray)?.OfType<JsonObject>() ?? [] : [])
        {
            Pack(dataset, "path", DataFolder.Everywhere.ReadAllBytes);
            Pack(dataset, "labelsPath", DataFolder.Everywhere.ReadAllBytes);
            for (var at = 0; dataset["paths"] is JsonArray paths && at < paths.Count; at++)
            {
                // The job reader has accepted the path, so it is not null.
                paths[at] = JsonValue.Create(Packed(paths[at]!.ToString(), DataFolder.Everywhere.ReadAllBytes));
            }
        }

        return new(job.Name, JsonSerializer.SerializeToElement(text, Control.Fleet.FleetJson.Default.JsonObject), files, content)
        {
            Base = trained?.Base,
        };

        void Pack(JsonNode? owner, string key, Func<string, byte[]> read)
        {
            if (
                owner is JsonObject mapping
                && mapping[key] is JsonValue named
                && !named.ToString().Contains("{device}", StringComparison.Ordinal)
            )
            {
                mapping[key] = JsonValue.Create(Packed(named.ToString(), read));
            }
        }

        string Packed(string file, Func<string, byte[]> read)
        {
            var source = Path.Combine(folder, file);
            return Added(source, ContentOf(source, read), () => read(source));
        }

        string Added(string source, byte[] bytes, Func<byte[]> readAgain)
        {
            var hash = ContentExchange.HashOf(bytes);
            var name = $"files/{hash[..12]}/{Path.GetFileName(source)}";
            files[name] = hash;
            content[hash] = readAgain;
            return name;
        }
    }

    private static byte[] ContentOf(string source, Func<string, byte[]> read)
    {
        if (Directory.Exists(source))
        {
            throw new DatasetException($"{source} is a folder, which is not sent with a job; copy it to the gateways and declare it there");
        }

        return File.Exists(source) && new FileInfo(source).Length <= LargestFile && read(source) is { LongLength: <= LargestFile } bytes
            ? bytes
            : throw new DatasetException(
                $"{source} {(File.Exists(source) ? $"has more than {LargestFile >> 20} MB" : "does not exist")}; "
                    + "correct the path in the job, or copy it to the gateways and declare it there"
            );
    }

    // Null unless the model is an own loop's, and has a frozen base.
    private static (byte[] Content, (string Hashes, string Path) Base)? WithoutBase(ModelSpec? model)
    {
        if (model is not { IsOnlyWeights: true, Path: { } path })
        {
            return null;
        }

        using var own = OwnModel.Open(model);
        return own.Base.Others.Count == own.File.Header.Entries.Count ? null
            : own.Base.Others.Sum(static entry => entry.Bytes) <= LargestFile
                ? (own.Base.FileWithout(), (OmittedTensors.TextOf(own.Base.Hashes), path))
            : throw new DatasetException(
                $"{path} has more than {LargestFile >> 20} MB of tensors that are trained or named under model.freeze; "
                    + "freeze more of them in the network itself, and save it again"
            );
    }

    private static Func<string, byte[]> ReaderOf(ModelSpec? model, bool isWithData)
    {
        if (model is { NeedsModule: true, Path: { } start })
        {
            WeightFiles.Open(start, model.Folder).Dispose();
            return File.ReadAllBytes;
        }

        if (model is not { IsOnlyWeights: true })
        {
            return ModelFile.Whole;
        }

        if (isWithData)
        {
            throw new TopologyException("a loop of kind: own gets no data that comes with a job; copy the data to the gateways");
        }

        OwnModel.Check(model);
        return File.ReadAllBytes;
    }
}
