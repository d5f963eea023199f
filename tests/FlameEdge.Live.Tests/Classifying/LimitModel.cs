using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Classifying;

namespace FlameEdge.Tests.Live.Classifying;

/// <summary>
/// A model whose file is text: its last class above a limit of the first value, and its first class below. Without a limit its outputs are
/// no numbers.
/// </summary>
internal sealed class LimitModel : IWindowClassifier
{
    private readonly float _limit;

    private LimitModel(string[] parts)
    {
        _limit = float.Parse(parts[0], CultureInfo.InvariantCulture);
        Classes = parts[1..];
    }

    public IReadOnlyList<string> Classes { get; }

    public static byte[] File(float limit, params string[] classes) =>
        System.Text.Encoding.UTF8.GetBytes(string.Join(' ', [limit.ToString(CultureInfo.InvariantCulture), .. classes]));

    public static IWindowClassifier Open(byte[] content, string name, IReadOnlyList<string> values, IReadOnlyList<string> classes) =>
        System.Text.Encoding.UTF8.GetString(content).Split(' ') is { Length: > 1 } parts
            ? new LimitModel(parts)
            : throw new ModelMismatchException($"{name} takes other values");

    public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window) =>
        (window[0] > _limit ? Classes[^1] : Classes[0], float.IsNaN(_limit) ? double.NaN : 0.9);

    public void Dispose() { }
}
