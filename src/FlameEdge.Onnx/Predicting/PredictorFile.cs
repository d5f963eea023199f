using System.Globalization;
using System.Text;
using System.Text.Json;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using Google.Protobuf;

namespace FlameEdge.Onnx.Predicting;

/// <summary>The content of a <c>predictor.onnx</c>, checked before a runtime opens it.</summary>
/// <param name="Content">The bytes.</param>
/// <param name="Description">The job's data description.</param>
/// <param name="Classes">Names of the outputs; empty where they are measured values.</param>
/// <param name="Origin">Where the model comes from.</param>
internal sealed record PredictorFile(byte[] Content, DataDescription Description, IReadOnlyList<string> Classes, ModelOrigin Origin)
{
    /// <summary>Reads the file.</summary>
    /// <exception cref="ModelMismatchException">There is no such file, or it is no predictor.</exception>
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

    /// <summary>True for what a run leaves; false for a model of other origin.</summary>
    public static bool IsPredictor(ModelProto model) => model.MetadataProps.Any(static property => property.Key == ModelMetadata.Rows);

    /// <summary>Reads the bytes of a file; <paramref name="name"/> is what messages call it.</summary>
    /// <exception cref="ModelMismatchException">It is no predictor.</exception>
    public static PredictorFile Parse(byte[] content, string name)
    {
        try
        {
            var model = ModelProto.Parser.ParseFrom(content);
            Check(model, name);
            var properties = model.MetadataProps.ToLookup(property => property.Key, property => property.Value, StringComparer.Ordinal);
            var description = DescriptionText.ReadDescription(Encoding.UTF8.GetBytes(properties[ModelMetadata.Data].First()));
            return new PredictorFile(
                content,
                description,
                description.Measured is null ? ModelMetadata.ListOf(properties[ModelMetadata.Classes].First()) : [],
                new(
                    properties[ModelMetadata.Job].First(),
                    int.Parse(properties[ModelMetadata.Round].First(), CultureInfo.InvariantCulture),
                    properties[ModelMetadata.Model].First()
                )
            );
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
                $"{name} is no predictor of a FlameEdge job, or it is damaged ({error.Message.TrimEnd('.')}). Give the predictor.onnx that a run leaves.",
                error
            );
        }
    }

    private static void Check(ModelProto model, string name)
    {
        if (model.MetadataProps.FirstOrDefault(property => property.Key == ModelMetadata.Rows) is not { } rows)
        {
            throw new ModelMismatchException($"{name} does not say which rows it takes. Give the predictor.onnx that a run leaves.");
        }

        if (rows.Value != ModelMetadata.Measured)
        {
            throw new ModelMismatchException(
                $"{name} takes rows that are prepared already. Give the predictor.onnx beside it, which prepares them itself."
            );
        }

        // The runtime would open whatever file a tensor names.
        SizeLimits.CheckAxes(model.Graph ?? new(), name);
        foreach (var tensor in model.Graph?.Initializer ?? [])
        {
            Tensors.Check(tensor, name);
        }

        foreach (var node in model.Graph?.Node ?? [])
        {
            NodeChecks.Check(node, name);
            TreeChecks.Check(node, name);
        }
    }
}
