namespace FlameEdge.Telemetry;

/// <summary>How well somebody does that learns from live windows.</summary>
/// <param name="Of">Windows whose class became known after he had named them.</param>
/// <param name="Right">Of these, how many he named rightly.</param>
/// <param name="Alone">How many he would have named rightly without help.</param>
/// <param name="From">Neighbours whose models he has.</param>
/// <param name="BytesToday">Bytes that came from neighbours today.</param>
internal sealed record LearnerFigures(long Of, long Right, long Alone, IReadOnlyList<string> From, long BytesToday);
