namespace FlameEdge.Live.Questions;

/// <summary>
/// Finds the confidence below which a window is worth a question, from the lowest confidence of each hour of the last day.
/// </summary>
/// <param name="perDay">How many questions a day may have.</param>
internal sealed class UncertainHours(int perDay)
{
    private const int Hours = 24;

    // Allows extra candidates, because some come too soon after another question or resemble it.
    private const int Spare = 2;

    // The threshold before the first hour. With two classes, the likelier one always has at least 0.5.
    private const double Unsure = 0.7;

    // Above this confidence, an answer teaches the model little.
    private const double Plain = 0.95;
    private readonly Queue<double> _lowest = new();
    private long _hour;
    private double? _lowestNow;

    /// <summary>The highest confidence that is worth a question.</summary>
    public double Level { get; private set; } = Unsure;

    /// <summary>Notes how sure a model was of a window.</summary>
    public void Note(double confidence, DateTimeOffset utc)
    {
        var present = utc.ToUnixTimeSeconds() / 3600;
        if (present != _hour && _lowestNow is { } last)
        {
            _lowest.Enqueue(last);
            _lowestNow = null;
            if (_lowest.Count > Hours)
            {
                _lowest.Dequeue();
            }

            Level = Math.Min(
                Plain,
                _lowest.Order().ElementAt(Math.Clamp((Spare * perDay * _lowest.Count / Hours) - 1, 0, _lowest.Count - 1))
            );
        }

        _hour = present;
        _lowestNow = Math.Min(_lowestNow ?? 1, confidence);
    }
}
