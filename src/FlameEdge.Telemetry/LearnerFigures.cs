namespace FlameEdge.Telemetry;

/// <summary>The scores of a learner of live windows.</summary>
/// <param name="Of">Windows whose class became known after the prediction.</param>
/// <param name="Right">How many of these were predicted correctly.</param>
/// <param name="Alone">How many would have been correct without help.</param>
/// <param name="From">The neighbours whose models the learner uses.</param>
/// <param name="BytesToday">Bytes that came from neighbours today.</param>
internal sealed record LearnerFigures(long Of, long Right, long Alone, IReadOnlyList<string> From, long BytesToday);
