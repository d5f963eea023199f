using System.Globalization;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data.Csv.Windows;

/// <summary>Describes how to cut a file of raw samples for a model that has learned from windows of files or of telemetry.</summary>
/// <param name="Window">Length and step.</param>
/// <param name="Columns">The columns that are cut.</param>
/// <param name="Recipe">The features that are computed for each column.</param>
/// <param name="Places">The index of each model input among the values of a window.</param>
internal sealed record ModelWindow(WindowSpec Window, IReadOnlyList<string> Columns, WindowRecipe Recipe, int[] Places)
{
    /// <summary>Derives the window from the names of the model's inputs; null if some inputs need more than one window.</summary>
    public static ModelWindow? Of(DataDescription description)
    {
        if (description is not { Window: { } described, Ahead: null } || description.Features.Any(static one => one.Kind != "value"))
        {
            return null;
        }

        var inputs = MeasuredColumns.Of(description).Numbers;
        if (described.IsRaw)
        {
            var raw = new WindowSpec
            {
                Samples = described.Samples,
                Step = described.Step,
                Features = [WindowSpec.Raw],
            };
            return new(raw, inputs, WindowRecipe.Of(raw), ChosenRows.All(description.Width));
        }

        var window = new WindowSpec
        {
            Samples = described.Samples,
            Step = described.Step,
            Features = WindowNames.FeaturesOf(inputs),
        };
        var recipe = new WindowRecipe(window.Features, described.RateHz is > 0 ? LimitsOf(inputs) : [], described.RateHz);
        var columns = WindowNames.FieldsOf(inputs);
        if (window.Problem is not null || (long)columns.Length * recipe.Count > DescriptionText.MaxItems)
        {
            return null;
        }

        var places = ColumnPlaces.Of(inputs, [.. columns.SelectMany(column => WindowNames.Of(column, recipe.Features, recipe.Bands))]);
        return places.Length == 0 || places.Contains(-1) ? null : new(window, columns, recipe, places);
    }

    /// <summary>The description of the samples, by which the file is read.</summary>
    public DataDescription SamplesOf(DataDescription description) =>
        description with
        {
            Window = null,
            Features = [.. Columns.Select(static column => new DescribedFeature { Column = column })],
        };

    private static double[] LimitsOf(IEnumerable<string> inputs) =>
        [
            .. inputs
                .SelectMany(static name => WindowNames.Split(name)?.Band?.Split('-') ?? [])
                .Select(static text =>
                    double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var hz) ? hz : double.NaN
                )
                .Where(double.IsFinite)
                .Distinct()
                .Order(),
        ];
}
