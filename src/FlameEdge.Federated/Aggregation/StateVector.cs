namespace FlameEdge.Federated.Aggregation;

/// <summary>
/// A vector that an algorithm keeps between rounds. A checkpoint stores it. After it is restored, the algorithm continues bit for bit.
/// </summary>
/// <param name="Name">The paper's letter or word, such as <c>momentum</c>; unique within its owner.</param>
/// <param name="Values">The vector itself, not a copy, in layout order.</param>
public sealed record StateVector(string Name, Memory<float> Values);
