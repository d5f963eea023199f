using System.Globalization;
using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Classifying;
using FlameEdge.Live.Numbers;
using FlameEdge.Models;

namespace FlameEdge.Tests.Live.Numbers;

/// <summary>Expects the first value of a window to be so many times the second one, or so many times what it was a while ago.</summary>
internal sealed class FactorModel(float factor, TimeSpan? lag = null, TimeSpan? ahead = null) : INumberModel
{
    private bool _isClosed;

    public IReadOnlyList<NumberLabel> Labels { get; init; } = [new("power", "kW", 10, 2)];

    public TimeSpan? Ahead => ahead;

    public IReadOnlyList<int> Places { get; } = [0];

    public IReadOnlyList<OlderValue> Older { get; } = lag is { } age ? [new(0, age)] : [];

    /// <summary>A file that <see cref="Open"/> reads.</summary>
    public static byte[] File(float factor, string label = "power") =>
        Encoding.UTF8.GetBytes(string.Create(CultureInfo.InvariantCulture, $"{factor} {label}"));

    public static IWindowClassifier Open(byte[] content, string name, IReadOnlyList<string> values, IReadOnlyList<string> classes) =>
        Encoding.UTF8.GetString(content).Split(' ') is [var factor, var label]
            ? new FactorModel(float.Parse(factor, CultureInfo.InvariantCulture)) { Labels = [new(label, "kW", 10, 2)] }
            : throw new ModelMismatchException($"{name} takes other values");

    public float[] Predict(IReadOnlyList<float[]> windows) =>
        _isClosed
            ? throw new ObjectDisposedException(nameof(FactorModel))
            : [.. windows.Select(window => factor * window[Older.Count == 0 ? 1 : ^1])];

    public void Dispose() => _isClosed = true;
}
