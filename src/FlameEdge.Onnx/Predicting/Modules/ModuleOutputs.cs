using System.Numerics.Tensors;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Modules;
using FlameEdge.Parameters;

namespace FlameEdge.Onnx.Predicting.Modules;

/// <summary>Runs a user's module on prepared rows, and gives the outputs of a <see cref="PredictorGraph"/>. Thread-safe.</summary>
internal sealed class ModuleOutputs : IDisposable
{
    private readonly ILearnedModule _module;
    private readonly int _width;
    private readonly int _outputs;
    private readonly bool _predictsInput;
    private readonly NumberLabel[]? _labels;
    private readonly string _form;

    /// <exception cref="FlameEdgeException">No engine has the module, or the module does not fit the file.</exception>
    public ModuleOutputs(ModuleFile file, DataDescription description, IEnumerable<IEngine> engines)
    {
        _width = file.SampleShape.Aggregate(1, static (product, size) => product * size);
        _outputs = file.Outputs;
        _predictsInput = description.PredictsInput;
        _labels = description.Measured?.Select(static label => label.Scaled).ToArray();
        _form = _labels is [{ IsClass: true }, ..]
            ? ModuleMetadata.Sigmoid
            : file.Metadata.GetValueOrDefault(ModuleMetadata.Probabilities, "");
        if (_form is not (ModuleMetadata.Softmax or ModuleMetadata.Sigmoid or ModuleMetadata.Clip))
        {
            throw new ModelMismatchException(
                $"{file.Name} has no known {ModuleMetadata.Probabilities}; upgrade FlameEdge, or fetch it again"
            );
        }

        var engine = engines.OfType<IModuleEngine>().FirstOrDefault(one => one.HasModule(file.Module)) ?? throw file.Lacking();
        _module = file.Parts.Count > 0 ? new SiteModule(file, engine) : engine.Open(file, part: null);
    }

    /// <summary>Computes probabilities, measured values or errors. They are NaN for a row with a missing value.</summary>
    public void Compute(ReadOnlySpan<float> prepared, Span<float> results)
    {
        var rows = prepared.Length / _width;
        var outputs = _predictsInput ? new float[rows * _outputs] : results;
        _module.Run(prepared, outputs);
        for (var row = 0; row < rows; row++)
        {
            var sample = prepared.Slice(row * _width, _width);
            var own = outputs.Slice(row * _outputs, _outputs);
            if (_predictsInput)
            {
                TensorPrimitives.Subtract(own, sample, own);
                results[row] = PortableSums.SumOfSquares<float>(own) / _width;
            }
            else if (TensorPrimitives.IsNaNAny(sample))
            {
                // A module may turn NaN into a number, which would look like an answer.
                own.Fill(float.NaN);
            }
            else
            {
                Convert(own);
            }
        }
    }

    public void Dispose() => _module.Dispose();

    private void Convert(Span<float> outputs)
    {
        if (_labels is [{ IsClass: false }, ..])
        {
            for (var at = 0; at < outputs.Length; at++)
            {
                outputs[at] = (float)((outputs[at] * _labels[at].Deviation) + _labels[at].Mean);
            }
        }
        else if (_form == ModuleMetadata.Softmax)
        {
            // Without the shift, a logit above 88 would overflow.
            var largest = TensorPrimitives.Max(outputs);
            foreach (ref var output in outputs)
            {
                output = (float)PortableMath.Exp((double)output - largest);
            }

            TensorPrimitives.Divide(outputs, PortableSums.Sum<float>(outputs), outputs);
        }
        else if (_form == ModuleMetadata.Sigmoid)
        {
            foreach (ref var output in outputs)
            {
                output = (float)(1 / (1 + PortableMath.Exp(-(double)output)));
            }
        }
        else
        {
            TensorPrimitives.Clamp(outputs, 0, 1, outputs);
        }
    }
}
