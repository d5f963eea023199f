using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Onnx.Kernels;
using FlameEdge.Onnx.Optimizers;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Training;

/// <summary>Runs optimizer steps on a trainer's state. Not thread-safe.</summary>
internal sealed class StepSession : IDisposable
{
    private readonly StateBuffers _state;
    private readonly StateSession _session;
    private readonly IOptimizer _optimizer;
    private readonly float[] _loss = GC.AllocateArray<float>(1, pinned: true);
    private readonly float[] _scalars;
    private readonly float[] _generator = GC.AllocateArray<float>(SeededDraw.StateLength, pinned: true);
    private readonly List<OrtValue> _values = [];
    private readonly IReadOnlyList<TrainedTensor> _tensors;
    private bool _hasState;

    /// <summary>
    /// Opens <paramref name="graph"/> on <paramref name="state"/>. The state must have the graph's layout, and the caller still owns it.
    /// </summary>
    /// <exception cref="ModelMismatchException">The runtime does not take the graph.</exception>
    public StepSession(TrainingGraph graph, StateBuffers state, string name, int threads)
    {
        _state = state;
        _optimizer = graph.Rule.Optimizer;
        _session = new StateSession(graph.Model, state, name, threads);
        _scalars = GC.AllocateArray<float>(graph.Scalars.Count, pinned: true);
        _tensors = graph.State;
        if (graph.Generator is var (first, next))
        {
            _values.Add(OrtValue.CreateTensorValueFromMemory(OrtMemoryInfo.DefaultInstance, _generator.AsMemory(), [_generator.Length]));
            _session.BindInput(first, _values[^1]);
            _session.BindOutput(next, _values[^1]);
        }

        Seed(0);
        BindConstants(graph);
        _session.BindOutput(graph.Loss, Scalar(_loss, 0));
        for (var index = 0; index < _scalars.Length; index++)
        {
            _session.BindInput(graph.Scalars[index], Scalar(_scalars, index));
        }
    }

    /// <summary>
    /// Binds <paramref name="value"/> to the data input <paramref name="input"/> for all later steps. The caller still owns the value.
    /// </summary>
    /// <exception cref="DatasetException">The model has no such input, or it takes values of another type or shape.</exception>
    public void Bind(string input, OrtValue value) => _session.BindInput(input, value);

    /// <summary>Restarts the draws of later steps. They depend only on <paramref name="seed"/>, not on the order of rows.</summary>
    public void Seed(ulong seed) => SeededDraw.Save(new PortableRandom(seed, 1), _generator);

    /// <summary>Makes one step and returns the loss before it.</summary>
    /// <param name="isLast">True for the last step of a round.</param>
    public float Step(bool isLast = false)
    {
        if (!_hasState)
        {
            BindState();
        }

        _optimizer.Write(_state.StepCount + 1, _state.RateFactor, _scalars);
        _session.Run(isLast);
        _state.Advance();
        return _loss[0];
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _session.Dispose();
        _values.ForEach(value => value.Dispose());
    }

    // Only the first step allocates this memory, because an aggregator opens the model too, and makes no step.
    private void BindState()
    {
        foreach (var (index, tensor) in _tensors.Index())
        {
            _session.Binding(0).BindOutput(tensor.Next, _state.Side(1).Tensors[index]);
            _session.Binding(1).BindOutput(tensor.Next, _state.Side(0).Tensors[index]);
            foreach (var ((name, next), slot) in tensor.Slots.Zip(_state.Slots))
            {
                _session.BindInput(name, slot.Tensors[index]);
                _session.BindOutput(next, slot.Tensors[index]);
            }
        }

        _hasState = true;
    }

    private void BindConstants(TrainingGraph graph)
    {
        for (var i = 0; i < graph.Parameters.Count; i++)
        {
            if (graph.Parameters[i].Anchor is { } anchor)
            {
                _session.BindInput(anchor, _state.Anchor!.Tensors[i]); // A rule with a proximal term always has an anchor.
            }

            if (graph.Parameters[i].Correction is { } correction)
            {
                _session.BindInput(correction, _state.Correction!.Tensors[i]); // A corrected rule always has a correction.
            }
        }
    }

    private OrtValue Scalar(float[] values, int index)
    {
        var value = OrtValue.CreateTensorValueFromMemory(OrtMemoryInfo.DefaultInstance, values.AsMemory(index, 1), []);
        _values.Add(value);
        return value;
    }
}
