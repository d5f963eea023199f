namespace FlameEdge.Live.Questions;

/// <summary>Which windows are worth a question: those as uncertain as the few most uncertain ones of the last day, an hour's counted as one.</summary>
/// <param name="perDay">How many questions a day may have.</param>
internal sealed class UncertainHours(int perDay)
{
    private const int Hours = 24;

    // Some of them come too soon after another question, or look like it.
    private const int Spare = 2;

    // Without experience. Of two classes the likelier one always has 0.5.
    private const double Unsure = 0.7;

    // Above this nobody learns much from an answer.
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
