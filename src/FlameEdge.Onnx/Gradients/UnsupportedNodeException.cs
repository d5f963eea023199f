namespace FlameEdge.Onnx.Gradients;

/// <summary>Reports why one node has no gradient. The sweep collects the reasons of all nodes into one error.</summary>
internal sealed class UnsupportedNodeException(string reason) : Exception(reason);
