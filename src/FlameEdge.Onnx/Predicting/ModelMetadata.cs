using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Unicode;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Models.Modules;
using FlameEdge.Onnx.Format;
using FlameEdge.Topology;
using Google.Protobuf;

namespace FlameEdge.Onnx.Predicting;

/// <summary>The metadata properties of a model file, which any ONNX runtime can show.</summary>
internal static class ModelMetadata
{
    /// <summary>Name of the job.</summary>
    public const string Job = "flameedge.job";

    /// <summary>The last round.</summary>
    public const string Round = "flameedge.round";

    /// <summary>SHA-256 of the learned values.</summary>
    public const string Model = "flameedge.model";

    /// <summary>The kind of rows that the file takes: <see cref="Measured"/> or <see cref="Prepared"/>.</summary>
    public const string Rows = "flameedge.rows";

    /// <summary>A JSON list with the column names of the first input.</summary>
    public const string Features = "flameedge.features";

    /// <summary>A JSON list with the class of each output column.</summary>
    public const string Classes = "flameedge.classes";

    /// <summary>A JSON list with the name of each output column, if the model predicts measured values.</summary>
    public const string Labels = "flameedge.labels";

    /// <summary>The error above which a row is unusual, if the model is an autoencoder.</summary>
    public const string Limit = "flameedge.limit";

    /// <summary>A JSON list with the classes that a Canoe site has borrowed ahead.</summary>
    public const string NotTested = "flameedge.notTested";

    /// <summary>JSON: the job's data description, with all preprocessing.</summary>
    public const string Data = ModuleFile.DataKey;

    /// <summary>JSON list: the optional inputs that a caller must pass with measured rows. Runtimes do not list optional inputs.</summary>
    public const string Needs = "flameedge.needs";

    /// <summary>The file takes rows as they are measured.</summary>
    public const string Measured = "measured";

    /// <summary>The file takes rows that were scaled and standardized as described in <see cref="Data"/>.</summary>
    public const string Prepared = "prepared";

    /// <summary>The windows that a job's model has learned from; null for other models, and for a damaged description.</summary>
    public static DescribedWindow? WindowOf(ModelProto model) => DescriptionOf(model)?.Description.Window;

    /// <inheritdoc cref="Models.IModelInputs.DescriptionOf"/>
    public static DescribedFile? DescriptionOf(ModelSpec spec)
    {
        try
        {
            return spec is { Kind: "onnx", Path: { } path } ? DescriptionOf(OnlyProperties(spec.Folder.ReadAllBytes(path))) : null;
        }
        catch (Exception error) when (error is InvalidProtocolBufferException or IOException or UnauthorizedAccessException)
        {
            // The worker that opens the model reports the fault.
            return null;
        }
    }

    /// <summary>What a job's model records about its rows; null for other models, and for a damaged description.</summary>
    public static DescribedFile? DescriptionOf(ModelProto model)
    {
        try
        {
            var data = model.MetadataProps.FirstOrDefault(static property => property.Key == Data);
            var isPredictor = model.MetadataProps.Any(static property => property is { Key: Rows, Value: Measured });
            return data is null ? null : new(DescriptionText.ReadDescription(Encoding.UTF8.GetBytes(data.Value)), isPredictor);
        }
        catch (PayloadException)
        {
            return null;
        }
    }

    /// <summary>Writes all FlameEdge properties and keeps the file's other properties.</summary>
    public static void Write(ModelProto model, DataDescription description, ModelOrigin origin, string rows)
    {
        foreach (var (key, value) in Of(description, origin, rows))
        {
            Set(model, key, value);
        }
    }

    /// <summary>All FlameEdge properties of a model.</summary>
    public static IEnumerable<KeyValuePair<string, string>> Of(DataDescription description, ModelOrigin origin, string rows)
    {
        yield return new(Job, origin.Job);
        yield return new(Round, origin.Round.ToString(CultureInfo.InvariantCulture));
        yield return new(Model, origin.Model);
        yield return new(Rows, rows);
        yield return new(
            Features,
            JsonOf(
                rows == Measured || description.Window is { IsRaw: true }
                    ? MeasuredColumns.Of(description).Numbers
                    : FeatureNames.Of(description)
            )
        );
        if (rows == Measured)
        {
            yield return new(Needs, JsonOf(description.Standardize == "local" ? [Preparation.Mean, Preparation.Deviation] : []));
        }

        if (description.Measured is { } labels)
        {
            yield return new(Labels, JsonOf([.. labels.Select(static label => label.Column)]));
        }
        else if (!description.PredictsInput)
        {
            yield return new(Classes, JsonOf(ClassesOf(description)));
        }

        if (origin.Limit is { } limit)
        {
            yield return new(Limit, limit.ToString("R", CultureInfo.InvariantCulture));
        }

        if (origin.NotTested is { } borrowed)
        {
            yield return new(NotTested, JsonOf(borrowed));
        }

        yield return new(Data, Encoding.UTF8.GetString(DescriptionText.Write(description with { Doubts = null })));
    }

    /// <summary>Parses a list that <see cref="Write"/> wrote.</summary>
    /// <exception cref="JsonException">The text is not a list of strings.</exception>
    public static IReadOnlyList<string> ListOf(string json) =>
        JsonSerializer.Deserialize(json, MetadataJson.Readable.IReadOnlyListString) ?? throw new JsonException("null is not a list");

    // A job may have more classes than class names. The other classes are named by their number.
    private static IReadOnlyList<string> ClassesOf(DataDescription description) =>
        [
            .. description.Classes,
            .. Enumerable
                .Range(description.Classes.Count, Math.Max(0, (description.ClassCount ?? 0) - description.Classes.Count))
                .Select(number => $"{number}"),
        ];

    private static string JsonOf(IReadOnlyList<string> names) => JsonSerializer.Serialize(names, MetadataJson.Readable.IReadOnlyListString);

    private static void Set(ModelProto model, string key, string value)
    {
        foreach (var former in model.MetadataProps.Where(property => property.Key == key).ToList())
        {
            model.MetadataProps.Remove(former);
        }

        model.MetadataProps.Add(new StringStringEntryProto { Key = key, Value = value });
    }

    // The graph is nearly all of a file, and has not been checked yet.
    private static ModelProto OnlyProperties(byte[] file)
    {
        var model = new ModelProto();
        using var input = new CodedInputStream(file);
        while (input.ReadTag() is not 0 and var tag)
        {
            if (tag == WireFormat.MakeTag(ModelProto.MetadataPropsFieldNumber, WireFormat.WireType.LengthDelimited))
            {
                model.MetadataProps.Add(StringStringEntryProto.Parser.ParseFrom(input.ReadBytes()));
            }
            else
            {
                input.SkipLastField();
            }
        }

        return model;
    }
}

/// <summary>The source-generated JSON context for lists of names. It does not escape non-ASCII letters.</summary>
[JsonSerializable(typeof(IReadOnlyList<string>))]
internal sealed partial class MetadataJson : JsonSerializerContext
{
    public static MetadataJson Readable { get; } = new(new JsonSerializerOptions { Encoder = JavaScriptEncoder.Create(UnicodeRanges.All) });
}
