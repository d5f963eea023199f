using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;
using Microsoft.ML.OnnxRuntime;
using Microsoft.ML.OnnxRuntime.Tensors;

namespace FlameEdge.Onnx.Training;

/// <summary>A session that reads a trainer's current parameters in place, from either of the two sets. Not thread-safe.</summary>
internal sealed class StateSession : IDisposable
{
    // 16 MB. A smaller model has short rounds, in which allocating the memory again would cost too much time.
    private const int ManyParameters = 4 << 20;

    private readonly InferenceSession _session;
    private readonly StateBuffers _state;
    private readonly Dictionary<string, TypeProto.Types.Tensor> _inputs;
    private readonly RunOptions _options = new();
    private readonly RunOptions _lastOptions = new();
    private readonly OrtIoBinding[] _bindings;
    private readonly bool[] _hasParameters = [false, false];

    /// <summary>Opens <paramref name="model"/>, whose inputs have the names of the layout.</summary>
    /// <exception cref="ModelMismatchException">The runtime does not take the graph.</exception>
    public StateSession(ModelProto model, StateBuffers state, string name, int threads)
    {
        _state = state;
        _session = Sessions.OpenBuilt(model, name, threads);
        _inputs = model.Graph.Input.ToDictionary(static input => input.Name, static input => input.Type.TensorType, StringComparer.Ordinal);
        _bindings = [_session.CreateIoBinding(), _session.CreateIoBinding()];
        if (state.Layout.Length > ManyParameters)
        {
            _lastOptions.AddRunConfigEntry("memory.enable_memory_arena_shrinkage", "cpu:0");
        }
    }

    /// <summary>The input and output bindings of a run that reads set <paramref name="side"/>.</summary>
    public OrtIoBinding Binding(int side) => _bindings[side];

    /// <summary>Binds <paramref name="value"/> to <paramref name="input"/> for all later runs. The caller still owns the value.</summary>
    /// <exception cref="DatasetException">The model has no such input, or it takes values of another type or shape.</exception>
    public void BindInput(string input, OrtValue value)
    {
        CheckFits(input, value.GetTensorTypeAndShape());
        _bindings[0].BindInput(input, value);
        _bindings[1].BindInput(input, value);
    }

    /// <summary>Binds <paramref name="output"/> to <paramref name="value"/> for all later runs. The caller still owns the value.</summary>
    public void BindOutput(string output, OrtValue value)
    {
        _bindings[0].BindOutput(output, value);
        _bindings[1].BindOutput(output, value);
    }

    /// <summary>Runs the model with the current parameters.</summary>
    /// <param name="isLast">True if a pause follows. A large model then frees the memory of the values between its layers.</param>
    public void Run(bool isLast = false)
    {
        var side = _state.Current;
        if (!_hasParameters[side])
        {
            foreach (var (entry, tensor) in _state.Layout.Entries.Zip(_state.Side(side).Tensors))
            {
                _bindings[side].BindInput(entry.Name, tensor);
            }

            _hasParameters[side] = true;
        }

        _session.RunWithBinding(isLast ? _lastOptions : _options, _bindings[side]);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var binding in _bindings)
        {
            binding.Dispose();
        }

        _options.Dispose();
        _lastOptions.Dispose();
        _session.Dispose();
    }

    // The runtime would detect a mismatch too, but only during the first step.
    private void CheckFits(string input, OrtTensorTypeAndShapeInfo value)
    {
        var takes = _inputs.GetValueOrDefault(input) ?? throw new DatasetException($"the model has no input '{input}'");
        var type = (TensorElementType)takes.ElemType;
        long[] sizes = [.. takes.Shape?.Dim.Select(static size => size.HasDimValue ? size.DimValue : -1) ?? []];
        var fits =
            type == value.ElementDataType
            && sizes.Length == value.Shape.Length
            && sizes.Zip(value.Shape, (open, size) => open < 0 || open == size).All(same => same);
        if (!fits)
        {
            throw new DatasetException(
                $"the input '{input}' takes {type} [{string.Join(", ", sizes)}], "
                    + $"not {value.ElementDataType} [{string.Join(", ", value.Shape)}]"
            );
        }
    }
}
