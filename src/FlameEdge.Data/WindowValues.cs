using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data;

/// <summary>The values of a file's windows in the order of a job's features. Tables and recordings share these rules.</summary>
/// <param name="Features">The job's features. With raw samples, each is a column.</param>
/// <param name="Places">The index of each among the source's own features; -1 for one that the source lacks.</param>
internal sealed record WindowValues(WindowSpec Window, IReadOnlyList<DescribedFeature> Features, int[] Places)
{
    /// <summary>The number of values of one feature.</summary>
    public int Width => Window.IsRaw ? Window.Samples : 1;

    /// <summary>Dimensions of one row.</summary>
    public IReadOnlyList<int> Shape => Window.IsRaw ? [Features.Count, Window.Samples] : [Features.Count];

    /// <summary>The source's own features.</summary>
    public static WindowValues Of(WindowSpec window, IReadOnlyList<string> columns)
    {
        var features = WindowMerge.FeaturesOf(columns, window.UsedFeatures);
        return new(window, features, ChosenRows.All(features.Length));
    }

    /// <summary>Refuses a window with too many values, before memory is allocated.</summary>
    /// <exception cref="DatasetException">It has too many.</exception>
    public static void RequireFit(string name, WindowSpec window, int columns)
    {
        var each = WindowRecipe.Of(window).Count;
        var most = window.IsRaw ? WindowSpec.MaxRawValues : DescriptionText.MaxItems;
        if ((long)columns * each > most)
        {
            var key = window.IsRaw ? "window.samples" : "window.features";
            throw SourceFile.Fault(
                name,
                $"{columns} columns with {each} values each are more than {most} features; name fewer columns, or fewer '{key:shown}'"
            );
        }
    }

    /// <summary>The job's features. It is called on the source's own ones.</summary>
    /// <exception cref="DatasetException">The job has other windows.</exception>
    public WindowValues By(string name, DataDescription description)
    {
        if (description.Window is not { } window || window.Samples != Window.Samples || window.IsRaw != Window.IsRaw)
        {
            var others = description.Window is not { } other ? "no windows" : Text(other.Samples, other.IsRaw);
            var own = Window.IsRaw ? Text(Window.Samples, isRaw: true) : $"windows of {Window.Samples} samples";
            throw SourceFile.Fault(name, $"it has {own:shown}, the job has {others:shown}; write the same 'window' for all datasets");
        }

        return new(Window, description.Features, ColumnPlaces.Of(NamesOf(description.Features), NamesOf(Features)));
    }

    /// <summary>Writes the features of one window, NaN if missing.</summary>
    /// <param name="values">The window's own values.</param>
    public void Read(ReadOnlySpan<float> values, double scale, Span<double> features)
    {
        var width = Width;
        for (var feature = 0; feature < Places.Length; feature++)
        {
            for (var at = 0; at < width; at++)
            {
                features[(feature * width) + at] = Places[feature] < 0 ? double.NaN : values[(Places[feature] * width) + at] * scale;
            }
        }
    }

    /// <summary>The name of a value for messages.</summary>
    public string NameOf(int value) => $"{(Window.IsRaw ? "a sample of " : "")}the window's '{Features[value / Width].Column}'";

    /// <summary>The training windows that share no sample with a held-out window.</summary>
    /// <param name="startOf">The start of a window. Two windows share samples if their starts are less than a window apart.</param>
    public int[] Apart(int[] learned, Func<IEnumerable<int>> held, Func<int, long> startOf)
    {
        if ((Window.Step ?? Window.Samples) == Window.Samples)
        {
            return learned;
        }

        long[] starts = [.. held().Select(startOf).Order()];
        return Array.FindAll(learned, row =>
        {
            var found = Array.BinarySearch(starts, startOf(row) - Window.Samples + 1);
            var next = found >= 0 ? found : ~found;
            return next == starts.Length || starts[next] - startOf(row) >= Window.Samples;
        });
    }

    /// <summary>The window as a report names it.</summary>
    public DescribedWindow Described(IReadOnlyList<string> columns, double? rateHz = null) =>
        new(Window.Samples, rateHz)
        {
            Step = Window.Step ?? Window.Samples,
            Columns = columns,
            Features = Window.UsedFeatures,
        };

    private static string Text(int samples, bool isRaw) => isRaw ? $"windows of {samples} raw samples" : $"windows of {samples}";

    private static string[] NamesOf(IEnumerable<DescribedFeature> features) => [.. features.Select(static feature => feature.Column)];
}
