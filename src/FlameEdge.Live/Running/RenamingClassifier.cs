using FlameEdge.Live.Classifying;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Numbers;
using FlameEdge.Telemetry.Media;

namespace FlameEdge.Live.Running;

/// <summary>A finished model under the present names of its classes. A removed class gives no prediction.</summary>
internal sealed class RenamingClassifier(IWindowClassifier model, MonitorRules terms) : IWindowClassifier, IMediaClassifier
{
    public IReadOnlyList<string> Classes => [.. model.Classes.Select(terms.NameOf).OfType<string>().Distinct(StringComparer.Ordinal)];

    public bool NeedsScale => model.NeedsScale;

    public bool TakesRows => model is not IMediaClassifier { TakesRows: false };

    public static IWindowClassifier Of(IWindowClassifier model, MonitorRules terms) =>
        model is INumberModel ? model : new RenamingClassifier(model, terms);

    public double WeightOf(string name) =>
        model.Classes.Where(own => terms.NameOf(own) == name).Select(model.WeightOf).DefaultIfEmpty(1).Max();

    public void ScaleBy(IReadOnlyList<float[]> windows) => model.ScaleBy(windows);

    public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window) => Renamed(model.Classify(window));

    public (string Class, double Confidence)? Classify(MediaMessage media) =>
        Renamed(model is IMediaClassifier whole ? whole.Classify(media) : model.Classify(media.Summary));

    public void Dispose() => model.Dispose();

    private (string Class, double Confidence)? Renamed((string Class, double Confidence)? answer) =>
        answer is var (found, confidence) && terms.NameOf(found) is { } name ? (name, confidence) : null;
}
