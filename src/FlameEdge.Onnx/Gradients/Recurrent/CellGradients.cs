using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Gradients.Recurrent;

/// <summary>The gradients of one direction of a recurrent node.</summary>
/// <param name="OfInputs">The gradient of x Wᵀ, [steps, batch, gates × hidden].</param>
/// <param name="OfStates">The gradient of h Rᵀ, in the same shape.</param>
/// <param name="OfFirstStates">The gradients of the first hidden state and of an LSTM's first cell state, [batch, hidden].</param>
/// <param name="OfRecurrentWeights">Appends the gradient of R, [gates × hidden, hidden].</param>
internal sealed record CellGradients(Value OfInputs, Value OfStates, Value[] OfFirstStates, Func<Value> OfRecurrentWeights);
