using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Kernels;

/// <summary>Batch normalization with the statistics of the batch, and with the Relu that often follows it.</summary>
/// <remarks>Each channel is finished before the next, so its values are read from memory once and then from the cache.</remarks>
internal sealed class BatchNorm(nint node)
{
    private const string SettingsName = "settings";

    private readonly float[] _settings = OrtApi.Floats(node, "settings"u8);

    /// <summary>Takes the inputs of BatchNormalization. Gives its three outputs, and each channel's mean and 1 / deviation.</summary>
    public static OwnOperator Forward { get; } = new("BatchNorm", Inputs: 5, Outputs: 4, static node => new BatchNorm(node).Normalize);

    /// <summary>Takes the output's gradient, x, scale, bias and the last output of <see cref="Forward"/>. Gives their three gradients.</summary>
    public static OwnOperator Backward { get; } =
        new("BatchNormGradient", Inputs: 5, Outputs: 3, static node => new BatchNorm(node).Differentiate);

    private float Epsilon => _settings[0];

    private float Momentum => _settings[1];

    // Results up to this one become zero.
    private float Floor => _settings[2] == 0 ? float.NegativeInfinity : 0;

    /// <summary>The attribute of both operators, from a BatchNormalization node.</summary>
    public static AttributeProto SettingsOf(NodeProto node) =>
        Attributes.OfFloats(SettingsName, [node.Float("epsilon", 1e-5f), node.Float("momentum", 0.9f), 0]);

    /// <summary>Makes a node of either operator include the Relu that follows the normalization.</summary>
    public static void AddRelu(NodeProto node) => node.Find(SettingsName)!.Floats[2] = 1; // Both operators have the attribute.

    private void Normalize(KernelCall call)
    {
        var shape = call.ShapeOf(0);
        var channels = (int)shape[1];
        var y = call.Output(0, shape);
        var x = call.Input(0, y.Length);
        var scale = call.Input(1, channels);
        var bias = call.Input(2, channels);
        var oldMean = call.Input(3, channels);
        var oldVariance = call.Input(4, channels);
        var nextMean = call.Output(1, channels);
        var nextVariance = call.Output(2, channels);
        var saved = call.Output(3, 2, channels);
        for (var index = 0; index < channels; index++)
        {
            var channel = new Channel(shape, index);
            var (mean, variance) = channel.Moments(x);
            var inverse = 1 / MathF.Sqrt(variance + Epsilon);
            channel.Normalize(x, new(mean, scale[index] * inverse, bias[index], Floor), y);
            nextMean[index] = (oldMean[index] * Momentum) + (mean * (1 - Momentum));
            nextVariance[index] = (oldVariance[index] * Momentum) + (variance * (1 - Momentum));
            saved[index] = mean;
            saved[channels + index] = inverse;
        }
    }

    // With n = (x - mean) / deviation: dX = scale / deviation (g - mean(g) - n mean(g n)).
    private void Differentiate(KernelCall call)
    {
        var shape = call.ShapeOf(1);
        var channels = (int)shape[1];
        var dX = call.Output(0, shape);
        var dY = call.Input(0, dX.Length);
        var x = call.Input(1, dX.Length);
        var scale = call.Input(2, channels);
        var bias = call.Input(3, channels);
        var saved = call.Input(4, 2L * channels);
        var dScale = call.Output(1, channels);
        var dBias = call.Output(2, channels);
        for (var index = 0; index < channels; index++)
        {
            var channel = new Channel(shape, index);
            var inverse = saved[channels + index];
            var line = new ChannelLine(saved[index], scale[index] * inverse, bias[index], Floor);
            var (sum, product) = channel.PassGradient(x, line, dY, dX);
            dBias[index] = (float)sum;
            dScale[index] = (float)(product * inverse);
            channel.CentreGradient(x, line, (float)(sum / channel.Count), (float)(product * inverse * inverse / channel.Count), dX);
        }
    }
}
