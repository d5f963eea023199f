using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Predicting;
using static System.FormattableString;

namespace FlameEdge.Onnx.CExport;

/// <summary>Writes the function <c>predict</c>, which turns logits into probabilities, or into values in their own unit.</summary>
internal static class PredictCode
{
    private const string Each = "for (int k = 0; k < @_CLASSES; k++)";

    public static void Write(CSource source, ExportedModel model)
    {
        var isOfClasses = model.Description.Measured is null;
        var scores = isOfClasses ? Probabilities(model) : WriteUnits(source, model);
        string[] result = isOfClasses ? ["int best = 0;", WriteChoice(source, model), "return best;"] : ["return 0;"];
        source.Function("int $_none(float *scores)", [$"{Each} scores[k] = NAN;", "return -1;"]);
        source.MarkEntry();
        source.Function(
            "int $_predict(const float *features, float *scores)",
            [
                "(void)$_feature_names; /* Compilers may warn of unused tables. */",
                "(void)$_class_names;",
                .. model.Row.Statements(source),
                "$_logits(row, scores);",
                .. scores,
                $"{Each} if (!isfinite(scores[k])) return $_none(scores);",
                .. result,
            ]
        );
        source.Reserve(2200, 160);
    }

    private static string WriteChoice(CSource source, ExportedModel model)
    {
        if (model.Description.ClassWeights is not { } weights)
        {
            return $"{Each} if (scores[k] > scores[best]) best = k;";
        }

        source.Code("/* The probability of a rare class counts several times when the class is chosen. */");
        source.Floats("class_weights", model.Outputs.Select((_, index) => ClassWeights.At(weights, index)));
        return $"{Each} if (scores[k] * $_class_weights[k] > scores[best] * $_class_weights[best]) best = k;";
    }

    private static string[] Probabilities(ExportedModel model) =>
        model.Graph.Node.LastOrDefault(static node => node.Output.Contains(PredictorGraph.Probabilities))?.OpType switch
        {
            "Softmax" =>
            [
                "float top = scores[0], sum = 0.0f;",
                $"{Each} if (scores[k] > top) top = scores[k];",
                $"{Each} scores[k] = expf(scores[k] - top);",
                $"{Each} sum += scores[k];",
                $"{Each} scores[k] /= sum;",
            ],
            "Sigmoid" => [$"{Each} scores[k] = 1.0f / (1.0f + expf(-scores[k]));"],
            "Clip" => [$"{Each} scores[k] = scores[k] < 0.0f ? 0.0f : scores[k] > 1.0f ? 1.0f : scores[k];"],
            null => throw model.Damaged("it gives no probabilities"),
            var other => throw model.Unsupported($"the operator {other}"),
        };

    private static string[] WriteUnits(CSource source, ExportedModel model)
    {
        var labels = model.Description.Measured ?? [];
        source.Code("/* The scale of the predicted values. */");
        source.Floats("means", labels.Select(static label => (float)label.Scaled.Mean));
        source.Floats("deviations", labels.Select(static label => (float)label.Scaled.Deviation));
        var changes = labels.Index().Where(static label => label.Item.IsChange);
        return
        [
            $"{Each} scores[k] = scores[k] * $_deviations[k] + $_means[k];",
            .. changes.Select(label => AddPresent(label.Index, label.Item, model)),
        ];
    }

    // A missing present value counts as the mean, as in the predictor.
    private static string AddPresent(int index, DescribedLabel label, ExportedModel model)
    {
        var present = Invariant($"features[{ChangeFeatures.PlaceOf(label.Column, model.Inputs)}]");
        return Invariant($"scores[{index}] += isnan({present}) ? (float){CSource.Literal(label.Scaled.ForScores().Mean)} : {present};");
    }
}
