using FlameEdge.Diagnostics;
using FlameEdge.Live.Classifying;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Numbers;

/// <summary>Compares the windows of one device with a model's predictions. Not thread-safe.</summary>
internal sealed class WindowComparison(INumberModel model)
{
    private readonly PastValues _values = new(OldestOf(model));
    private readonly PastValues _forecasts = new(model.Ahead ?? TimeSpan.Zero);

    /// <summary>The age of the oldest window that affects the model's present prediction.</summary>
    public static TimeSpan ReachOf(INumberModel model) => OldestOf(model) + (model.Ahead ?? TimeSpan.Zero);

    /// <summary>Adds the earlier values and forecasts of another comparison with the same model.</summary>
    public void Complete(WindowComparison earlier)
    {
        _values.Complete(earlier._values);
        _forecasts.Complete(earlier._forecasts);
    }

    /// <summary>Compares windows of the history.</summary>
    /// <param name="rows">The windows, oldest first.</param>
    /// <param name="now">The present time on the clock that later windows use.</param>
    /// <param name="utc">The present time as a date.</param>
    public IReadOnlyList<ComparedWindow> Take(IReadOnlyList<HistoryRow> rows, TimeSpan now, DateTimeOffset utc) =>
        Take([
            .. rows.Select(row =>
                (now - (utc - row.Time), model is IWindowedModel { Window.IsRaw: true } ? row.Samples ?? [] : row.Values)
            ),
        ]);

    /// <summary>Compares the next windows, each given with its time. An empty window gets no prediction.</summary>
    public IReadOnlyList<ComparedWindow> Take(IReadOnlyList<(TimeSpan At, float[] Window)> windows)
    {
        var inputs = windows.Select(window => window.Window.Length == 0 ? null : InputsOf(window.At, window.Window)).ToList();
        var predicted = Predict([.. inputs.OfType<float[]>()]);
        var compared = new List<ComparedWindow>(windows.Count);
        var next = 0;
        foreach (var (index, (at, window)) in windows.Index())
        {
            var given = inputs[index] is null ? Missing() : predicted[next++];
            float[] measured = [.. model.Places.Select(place => (uint)place < window.Length ? window[place] : float.NaN)];
            if (model.Ahead is not { } ahead)
            {
                compared.Add(new(measured, given, null));
                continue;
            }

            compared.Add(new(measured, _forecasts.Before(at, ahead) ?? Missing(), given));
            _forecasts.Add(at, given);
        }

        return compared;
    }

    private static TimeSpan OldestOf(INumberModel model) => model.Older.Select(static older => older.Age).DefaultIfEmpty().Max();

    // Returns null if an older value is missing. Using the mean instead would create a false difference.
    private float[]? InputsOf(TimeSpan at, float[] window)
    {
        float[] older = [.. model.Older.Select((value, index) => _values.Before(at, value.Age)?[index] ?? float.NaN)];
        _values.Add(at, [.. model.Older.Select(value => window[value.Place])]);
        return Array.Exists(older, float.IsNaN) ? null : [.. window, .. older];
    }

    // If the model fails, these windows get no predictions. The next window is tried again.
    private float[][] Predict(float[][] inputs)
    {
        try
        {
            return inputs.Length == 0 ? [] : [.. model.Predict(inputs).Chunk(model.Labels.Count)];
        }
        catch (ModelMismatchException)
        {
            return [.. inputs.Select(_ => Missing())];
        }
    }

    private float[] Missing() => [.. Enumerable.Repeat(float.NaN, model.Labels.Count)];
}
