using FlameEdge.Live.Classifying;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Numbers;

namespace FlameEdge.Live.Running;

/// <summary>A finished model under the present names of its classes. A removed class gives no prediction.</summary>
internal sealed class RenamingClassifier(IWindowClassifier model, MonitorRules terms) : IWindowClassifier
{
    public IReadOnlyList<string> Classes => [.. model.Classes.Select(terms.NameOf).OfType<string>().Distinct(StringComparer.Ordinal)];

    public bool NeedsScale => model.NeedsScale;

    public static IWindowClassifier Of(IWindowClassifier model, MonitorRules terms) =>
        model is INumberModel ? model : new RenamingClassifier(model, terms);

    public void ScaleBy(IReadOnlyList<float[]> windows) => model.ScaleBy(windows);

    public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window) =>
        model.Classify(window) is var (found, confidence) && terms.NameOf(found) is { } name ? (name, confidence) : null;

    public void Dispose() => model.Dispose();
}
