using FlameEdge.Models.Loops;

namespace FlameEdge.Tests.Loops;

/// <summary>The weights of <see cref="LineFit"/>, with a frozen base and a buffer whose name does not show that it is one.</summary>
internal sealed class BasedWeights(float frozen = 3) : IWeights
{
    public const int BaseLength = 100_000;

    public Dictionary<string, float[]> Arrays { get; } =
        new()
        {
            ["w"] = new float[2],
            ["base"] = [.. Enumerable.Range(0, BaseLength).Select(at => frozen + at)],
            ["spread"] = [0.2f],
        };

    public IReadOnlyList<WeightTensor> Tensors { get; } =
    [new("w", [2]), new("base", [BaseLength]) { IsFrozen = true }, new("spread", [1]) { IsBuffer = true }];

    public void Read(string name, Span<float> values) => Arrays[name].CopyTo(values);

    public void Write(string name, ReadOnlySpan<float> values) => values.CopyTo(Arrays[name]);

    /// <summary>The loop of <see cref="LineFit"/>. Each round also sets the buffer to 0.05.</summary>
    public OwnTrainer Loop(TrainerSite site, Action<BasedWeights>? also = null) =>
        new(this, LineFit.RowsOf(site))
        {
            Train = round =>
            {
                Arrays["spread"][0] = 0.05f;
                also?.Invoke(this);
                return LineFit.Step(site, Arrays["w"], 2, round.LearningRate);
            },
        };

    /// <summary>The tensors of a file, loaded into weights with another base.</summary>
    public static Dictionary<string, float[]> In(string path)
    {
        var weights = new BasedWeights(frozen: -1);
        weights.Load(path);
        return weights.Arrays;
    }
}
