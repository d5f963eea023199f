using FlameEdge.Telemetry;

namespace FlameEdge.Tests.Live.Devices;

/// <summary>
/// A site that takes every window for healthy, as sure as the window's first value says; its neighbour sees a worn bearing.
/// </summary>
internal sealed class TaughtLearner : IWindowLearner
{
    public string Job => "presses";

    public IReadOnlyList<string> Classes => ["healthy", "bearing"];

    public LearnerFigures? Figures => null;

    public NamedClass? Name(string? device, ReadOnlySpan<float> window) =>
        new("healthy", window[0]) { Hint = new("bearing", 0.9, "press-2") };

    public void Begin(RowForm form)
    {
        // It understands all.
    }

    public void See(string device, float[] window)
    {
        // It remembers none.
    }

    public void Learn(string? device, float[] window, string name)
    {
        // It stays as it is.
    }

    public void Learn(IReadOnlyList<AnsweredWindows> answers)
    {
        // As above.
    }
}
