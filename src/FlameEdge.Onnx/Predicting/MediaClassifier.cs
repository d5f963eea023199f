using System.Numerics.Tensors;
using FlameEdge.Data.Samples;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Live.Classifying;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Telemetry.Media;
using FlameEdge.Topology;

namespace FlameEdge.Onnx.Predicting;

/// <summary>Uses a predictor from folders on the pictures or clips of messages. It answers as <c>model predict</c> does.</summary>
internal sealed class MediaClassifier : IWindowClassifier, IMediaClassifier
{
    // The windows of a long clip are predicted in parts, so that their raw samples never fill the memory.
    private const int ValuesAtOnce = 1 << 16;

    private readonly MediaPredictors _predictors;
    private readonly Predictor _predictor;

    // The place of each input in a stored row; null if such a row lacks them.
    private readonly int[]? _places;
    private float[]? _sparePixels;
    private bool _hasLeftFile;
    private int _isDisposed;

    private MediaClassifier(MediaPredictors predictors, Predictor predictor, IReadOnlyList<string> values, IReadOnlyList<string> classes)
    {
        _predictors = predictors;
        _predictor = predictor;
        Classes = classes;
        var places = ColumnPlaces.Of(Description.IsTexture ? [.. Texture.Names] : predictor.InputNames(), values);
        _places = places.Length == Description.Width && !places.Contains(-1) ? places : null;
    }

    /// <inheritdoc/>
    public IReadOnlyList<string> Classes { get; }

    /// <inheritdoc/>
    public bool TakesRows => _places is not null;

    private DataDescription Description => _predictor.Description;

    /// <summary>Opens a predictor for a dataset of this format.</summary>
    /// <inheritdoc cref="OpenClassifier"/>
    public static MediaClassifier Open(
        byte[] content,
        string name,
        string format,
        IReadOnlyList<string> values,
        IReadOnlyList<string> classes,
        MediaPredictors predictors
    )
    {
        var predictor = predictors.Take(content, name);
        try
        {
            RequireFit(predictor.Description, name, format);
            var named = predictor.Description.PredictsInput ? LiveClassifier.ClassesOf(predictor.Origin, name, classes) : predictor.Classes;
            return new(predictors, predictor, values, named) { _hasLeftFile = content.Length > MediaPredictors.LargeBytes };
        }
        catch
        {
            predictors.Return(predictor);
            throw;
        }
    }

    /// <summary>The class of a stored row. A network of pixels or raw samples has none for it.</summary>
    public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window) =>
        _places is null ? null : Vote([FlameEdge.Telemetry.NamedValues.Pick(window, _places, samples: 0)]);

    /// <inheritdoc/>
    public (string Class, double Confidence)? Classify(MediaMessage media)
    {
        // The collector has last seen the file alive, and would let several times its size in pictures pile up.
        if (Interlocked.Exchange(ref _hasLeftFile, false))
        {
            HeapRoom.GiveBack();
        }

        try
        {
            return media is Clip clip ? Vote(InputsOf(clip)) : ClassOf((Picture)media);
        }
        catch (Exception error) when (error is InvalidDataException or DatasetException or OutOfMemoryException)
        {
            throw new ModelMismatchException($"the model cannot take the message: {error.Message.TrimEnd('.')}", error);
        }
    }

    /// <inheritdoc/>
    public double WeightOf(string name) => _predictor.WeightOf(name);

    public void Dispose()
    {
        if (Interlocked.Exchange(ref _isDisposed, 1) == 0)
        {
            _predictors.Return(_predictor);
        }
    }

    private static void RequireFit(DataDescription description, string name, string format)
    {
        var fault = description switch
        {
            not { Shape: [1 or 3, _, _] } when format == SampleFormats.Pictures => "has not learned from pictures",
            not { Window: { Columns.Count: > 0, Features: not null } } when format == SampleFormats.Sound => "has not learned from sound",
            { Measured: not null } => "predicts measured values",
            { Standardize: "local" } => "has learned with standardize: local",
            _ => null,
        };
        if (fault is not null)
        {
            throw new ModelMismatchException($"{name} {fault}; use the predictor.onnx of 'flame-edge run' on folders of such files");
        }
    }

    private (string Class, double Confidence)? ClassOf(Picture picture)
    {
        var shape = Description is { IsTexture: true, KeepsProportions: true } ? picture.UsualShape : Description.Shape ?? [];
        var form = new PictureForm(shape, Description.Bits, ReadingRules.Of(Description));
        if (Description.IsTexture)
        {
            return Vote([picture.TextureAs(form)]);
        }

        var pixels = Interlocked.Exchange(ref _sparePixels, null) ?? new float[Description.Width];
        TensorPrimitives.ConvertChecked<byte, float>(picture.PixelsAs(form), pixels);
        var answer = Vote([pixels]);
        Volatile.Write(ref _sparePixels, pixels);
        return answer;
    }

    private IEnumerable<float[]> InputsOf(Clip clip)
    {
        var learned = Description.Window!; // Open has checked the window, its columns and its features.
        if (learned.RateHz is { } rate && rate != clip.RateHz)
        {
            throw new InvalidDataException($"it has {clip.RateHz} samples a second, and the model needs {rate}; record at that rate");
        }

        if (clip.Channels < learned.Columns!.Count)
        {
            throw new InvalidDataException($"it has {clip.Channels} channels, and the model needs {learned.Columns.Count}");
        }

        var window = new WindowSpec
        {
            Samples = learned.Samples,
            Step = learned.Step,
            Features = learned.Features!,
        };
        return clip.WindowsAs(window, learned.Columns.Count);
    }

    // The class with the largest sum of confidence wins, as in the column fileClass.
    private (string Class, double Confidence)? Vote(IEnumerable<float[]> rows)
    {
        var votes = new double[Classes.Count];
        var sums = new double[Classes.Count];
        var count = 0;
        foreach (var part in rows.Chunk(Math.Max(1, ValuesAtOnce / Description.Width)))
        {
            foreach (var row in ProbabilitiesOf(part).Chunk(Classes.Count).Where(static row => !row.Any(float.IsNaN)))
            {
                var best = ClassWeights.Choose(Description.ClassWeights, row);
                votes[best] += row[best] * ClassWeights.At(Description.ClassWeights, best);
                for (var label = 0; label < row.Length; label++)
                {
                    sums[label] += row[label];
                }

                count++;
            }
        }

        var winner = TensorPrimitives.IndexOfMax<double>(votes);
        return count == 0 ? null : (Classes[winner], sums[winner] / count);
    }

    private float[] ProbabilitiesOf(float[][] rows)
    {
        if (Array.Exists(rows, row => row.Length != Description.Width))
        {
            throw new ModelMismatchException("the model's description does not fit its inputs; learn it again");
        }

        var measured = new MeasuredRows(rows.Length, rows is [var only] ? only : [.. rows.SelectMany(static row => row)], []);
        if (Description.PredictsInput)
        {
            return [.. _predictor.PredictNumbers(measured).Select(_predictor.IsUnusual).SelectMany(AsProbabilities)];
        }

        _predictor.Predict(measured, out var probabilities);
        return probabilities;
    }

    private static float[] AsProbabilities(bool? isUnusual) =>
        isUnusual switch
        {
            true => [0, 1],
            false => [1, 0],
            null => [float.NaN, float.NaN],
        };
}
