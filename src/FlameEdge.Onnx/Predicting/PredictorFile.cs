using System.Globalization;
using System.Text;
using System.Text.Json;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Models.Modules;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Predicting.Modules;
using Google.Protobuf;

namespace FlameEdge.Onnx.Predicting;

/// <summary>The content of a <c>predictor.onnx</c>, checked before a runtime opens it.</summary>
/// <param name="Content">The bytes.</param>
/// <param name="Description">The job's data description.</param>
/// <param name="Classes">The names of the outputs; empty if the outputs are measured values.</param>
/// <param name="Origin">The job and run that produced the model.</param>
internal sealed record PredictorFile(byte[] Content, DataDescription Description, IReadOnlyList<string> Classes, ModelOrigin Origin)
{
    /// <summary>The <c>model.safetensors</c> of a user's module; else null. <see cref="Content"/> then only prepares its rows.</summary>
    public ModuleFile? Module { get; init; }

    /// <summary>False if a predictor need not keep the bytes, because it is never saved or opened again.</summary>
    public bool IsKept { get; init; } = true;

    /// <summary>Reads the file.</summary>
    /// <exception cref="ModelMismatchException">The file is missing or is not a predictor.</exception>
    public static PredictorFile Read(string path)
    {
        try
        {
            return Parse(File.ReadAllBytes(path), Path.GetFileName(path));
        }
        catch (Exception error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new ModelMismatchException($"the model file '{path}' does not exist; correct its path", error);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new ModelMismatchException($"the model file '{path}' cannot be read: {error.Message}", error);
        }
    }

    /// <summary>True if a FlameEdge run wrote the model.</summary>
    public static bool IsPredictor(ModelProto model) => model.MetadataProps.Any(static property => property.Key == ModelMetadata.Rows);

    /// <summary>Parses the bytes of a file. <paramref name="name"/> names the model in errors.</summary>
    /// <exception cref="ModelMismatchException">The bytes are not a predictor.</exception>
    public static PredictorFile Parse(byte[] content, string name)
    {
        try
        {
            if (ModuleFile.IsSafetensors(content))
            {
                return ModulePreparation.Of(ModuleFile.Parse(content, name));
            }

            var model = ModelProto.Parser.ParseFrom(content);
            Check(model, name);
            return Described(content, model.MetadataProps.ToLookup(one => one.Key, one => one.Value, StringComparer.Ordinal));
        }
        catch (Exception error)
            when (error
                    is InvalidProtocolBufferException
                        or InvalidOperationException
                        or JsonException
                        or PayloadException
                        or FormatException
                        or OverflowException
            )
        {
            throw new ModelMismatchException(
                $"{name} is not a FlameEdge predictor, or it is damaged ({error.Message.TrimEnd('.')}). Use the predictor.onnx from the results of a run.",
                error
            );
        }
    }

    /// <summary>Reads a file's metadata. <see cref="Parse"/> turns its errors into messages.</summary>
    public static PredictorFile Described(byte[] content, ILookup<string, string> properties)
    {
        var description = DescriptionText.ReadDescription(Encoding.UTF8.GetBytes(properties[ModelMetadata.Data].First()));
        return new PredictorFile(
            content,
            description,
            description is { Measured: null, PredictsInput: false } ? ModelMetadata.ListOf(properties[ModelMetadata.Classes].First()) : [],
            new(
                properties[ModelMetadata.Job].First(),
                int.Parse(properties[ModelMetadata.Round].First(), CultureInfo.InvariantCulture),
                properties[ModelMetadata.Model].First()
            )
            {
                NotTested = properties[ModelMetadata.NotTested].Select(ModelMetadata.ListOf).FirstOrDefault(),
                Limit = properties[ModelMetadata.Limit].FirstOrDefault() is { } limit
                    ? double.Parse(limit, CultureInfo.InvariantCulture)
                    : null,
            }
        );
    }

    /// <summary>Checks a graph. Without this, the runtime would open any file that a tensor names.</summary>
    /// <exception cref="ModelMismatchException">A tensor or a node is not allowed.</exception>
    public static void Check(GraphProto graph, string name)
    {
        SizeLimits.CheckAxes(graph, name);
        foreach (var tensor in graph.Initializer)
        {
            Tensors.Check(tensor, name);
        }

        foreach (var node in graph.Node)
        {
            NodeChecks.Check(node, name);
            TreeChecks.Check(node, name);
        }
    }

    private static void Check(ModelProto model, string name)
    {
        if (model.MetadataProps.FirstOrDefault(property => property.Key == ModelMetadata.Rows) is not { } rows)
        {
            throw new ModelMismatchException(
                $"{name} does not describe its input rows. Use the predictor.onnx from the results of a run. "
                    + $"To make one from this file: flame-edge run ROWS.csv --label COLUMN --model {name} --set rounds.count=0"
            );
        }

        if (rows.Value != ModelMetadata.Measured)
        {
            throw new ModelMismatchException(
                $"{name} takes rows that are prepared already. Give the predictor.onnx beside it, which prepares them itself."
            );
        }

        Check(model.Graph ?? new(), name);
    }
}
