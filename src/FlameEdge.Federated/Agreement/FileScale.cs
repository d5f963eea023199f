using FlameEdge.Data;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;

namespace FlameEdge.Federated.Agreement;

/// <summary>Chooses between the scale of a model file and the one that a run's datasets ask for.</summary>
/// <param name="present">The description that the datasets give alone.</param>
internal sealed class FileScale(DescribedFile file, DataDescription present)
{
    private readonly NamedFeatures _known = new(file.Description);
    private readonly NamedFeatures _present = new(present);

    private DataDescription Known => file.Description;

    /// <summary>True if the model scales its rows itself: a predictor, or a model that was learned from one.</summary>
    public bool IsInModel => Known.IsScaledInModel || (file.IsPredictor && Known.Standardize != "local");

    /// <summary>Gives a description the scale to learn with.</summary>
    /// <exception cref="DatasetException">The run cannot scale its rows as the model expects.</exception>
    public DataDescription AddTo(DataDescription description)
    {
        if (file.IsPredictor && Known is { Standardize: "local", Scale: not 1 })
        {
            throw new DatasetException("the predictor would multiply its rows by 'scale' a second time; name the model.onnx beside it");
        }

        if (Known.Standardize == "local" && present.Standardize == "none")
        {
            return DescribedFigures.Without(description) with
            {
                Standardize = "local",
                KeepsScale = true,
                Choices = ["Each dataset gets standardize: local, as the model file has learned. For another scale, write 'standardize'."],
            };
        }

        if (IsInModel)
        {
            var filled = description.Features.Select(feature =>
                feature with
                {
                    Fill = FillOf(feature),
                    FillDeviation = DeviationOf(feature),
                }
            );
            return Neutral(description with { Features = [.. filled], Scale = 1, Standardize = "none", KeepsScale = true });
        }

        if (present.Standardize is "local" or "given" || Known.Standardize == "local")
        {
            return DescribedFigures.Of(present) is null
                ? DescribedFigures.Without(description)
                : description with
                {
                    Features = [.. Neutral(description).Features.Select(WithOwnFigures)],
                };
        }

        var kept = description with { Scale = Known.Scale, Mean = Known.Mean, Deviation = Known.Deviation };
        if (Known.Standardize != "none" && DescribedFigures.Of(kept) is not null)
        {
            return kept with { Standardize = Known.Standardize, KeepsScale = true };
        }

        return present.Standardize == "none" ? DescribedFigures.Without(kept) : Neutral(kept) with { KeepsScale = true };
    }

    // Figures that change nothing. Without any, a trainer with standardize: pooled would compute its own.
    private static DataDescription Neutral(DataDescription description) =>
        DescribedFigures.Put(description, new(new double[description.ScaleCount], [.. Enumerable.Repeat(1.0, description.ScaleCount)]));

    private double? FillOf(DescribedFeature feature) =>
        _known.Find(feature) switch
        {
            { Fill: { } fill } => fill,
            { Mean: [var mean] } => mean / Known.Scale,
            _ => null,
        };

    private double? DeviationOf(DescribedFeature feature) =>
        _known.Find(feature) switch
        {
            { Fill: not null } known => known.FillDeviation,
            { Deviation: [var deviation] } when !Known.HasNeutralScale => deviation / Known.Scale,
            _ => null,
        };

    private DescribedFeature WithOwnFigures(DescribedFeature feature) =>
        _present.Find(feature) is { } own ? feature with { Mean = own.Mean, Deviation = own.Deviation } : feature;
}
