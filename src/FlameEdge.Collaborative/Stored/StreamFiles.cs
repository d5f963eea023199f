using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Data;
using FlameEdge.Diagnostics;
using FlameEdge.Files;

namespace FlameEdge.Collaborative.Stored;

/// <summary>The content of <c>base-sN.json.gz</c>, which all workloads of a seed share.</summary>
internal sealed record StreamBase(
    string Dataset,
    int Seed,
    IReadOnlyList<string> Files,
    IReadOnlyList<string> ClassNames,
    StreamRoles Roles,
    StreamModel Model,
    int Batch,
    int ReplayPerClass,
    int ReplayedPerStep,
    float Momentum,
    float WeightDecay,
    IReadOnlyList<float> LearningRateGrid,
    IReadOnlyList<StreamSite> Sites
);

/// <summary>The classes that appear later, those that the target site knows, and those that only other sites know.</summary>
internal sealed record StreamRoles(IReadOnlyList<int> New, IReadOnlyList<int> Base, IReadOnlyList<int> Extra);

/// <summary>Widths of the network, features first.</summary>
internal sealed record StreamModel(IReadOnlyList<int> Layers);

/// <summary>A site's rows before the change, and its test rows. A site without test rows uses those of site 0.</summary>
internal sealed record StreamSite(
    int Site,
    IReadOnlyList<int> Classes,
    int PretrainBatches,
    IReadOnlyList<int> Sequence,
    IReadOnlyList<int>? Test
);

/// <summary>The content of <c>WORKLOAD-sN.json.gz</c>: the rows of the sites after the change.</summary>
internal sealed record StreamWorkload(
    string Dataset,
    string Workload,
    int Seed,
    string Base,
    int Batches,
    IReadOnlyList<SiteStream> Streams,
    IReadOnlyDictionary<string, IReadOnlyList<string?>>? Offers
);

/// <summary>One site's rows after the change.</summary>
internal sealed record SiteStream(int Site, IReadOnlyList<StreamPhase> Phases, IReadOnlyList<int> Rows);

/// <summary>Classes that come and go at a batch.</summary>
internal sealed record StreamPhase(int Batch, IReadOnlyList<int> Appear, IReadOnlyList<int> Disappear);

/// <summary>Reads and writes stored streams.</summary>
internal static class StreamFiles
{
    // A growing list briefly holds two copies of its numbers.
    private const int StreamCopies = 2;

    /// <summary>Reads a workload file.</summary>
    /// <exception cref="DatasetException">The file is missing, broken or not a stream.</exception>
    public static StreamWorkload Workload(string path) => Workload(DataFolder.Everywhere, path);

    /// <summary>Reads a workload file that a job names.</summary>
    /// <exception cref="DatasetException">The file is missing, broken, not a stream, or refused.</exception>
    public static StreamWorkload Workload(DataFolder folder, string path) => Read(folder, path, StreamJson.Default.StreamWorkload);

    /// <summary>Reads a base file.</summary>
    /// <exception cref="DatasetException">The file is missing, broken or not a base file.</exception>
    public static StreamBase Base(string path) => Base(DataFolder.Everywhere, path);

    /// <summary>Reads the base file that a stream names.</summary>
    /// <exception cref="DatasetException">The file is missing, broken, not a base file, or refused.</exception>
    public static StreamBase Base(DataFolder folder, string path) => Read(folder, path, StreamJson.Default.StreamBase);

    /// <summary>Writes a workload file.</summary>
    public static void Write(string path, StreamWorkload workload) => Write(path, workload, StreamJson.Default.StreamWorkload);

    /// <summary>Writes a base file.</summary>
    public static void Write(string path, StreamBase shared) => Write(path, shared, StreamJson.Default.StreamBase);

    private static void Write<T>(string path, T value, System.Text.Json.Serialization.Metadata.JsonTypeInfo<T> type)
    {
        using var file = new GZipStream(File.Create(path), CompressionLevel.Optimal);
        JsonSerializer.Serialize(file, value, type);
    }

    private static T Read<T>(DataFolder folder, string path, System.Text.Json.Serialization.Metadata.JsonTypeInfo<T> type) =>
        SourceFile.Read(folder, path, (stream, _) =>
        {
            try
            {
                // A row's number takes about as many bytes in memory as in the text.
                var budget = ReadingBudget.Current;
                using var counted = new StoppableStream(stream, budget, bytes => budget.Hold(path, "stream", StreamCopies * bytes));
                return JsonSerializer.Deserialize(counted, type) ?? throw SourceFile.Fault(path, "the file holds null, not a stream");
            }
            catch (JsonException error)
            {
                throw SourceFile.Fault(path, $"the file is not a stored stream ({error.Message})", error);
            }
        });
}

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectRequiredConstructorParameters = false
)]
[JsonSerializable(typeof(StreamBase))]
[JsonSerializable(typeof(StreamWorkload))]
internal sealed partial class StreamJson : JsonSerializerContext;
