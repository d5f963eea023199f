namespace FlameEdge.Models.Description;

/// <summary>How far a dataset's scored rows are apart from its learned ones.</summary>
/// <param name="Recordings">The recordings that the scored rows come from; 0 for other formats.</param>
/// <param name="AreCut">True if a recording has both scored and learned rows.</param>
/// <param name="Compared">The scored rows that were compared with the learned ones.</param>
/// <param name="Copies">How many of these have a near copy with their class among the learned ones.</param>
internal sealed record ScoredRows(int Recordings, bool AreCut, int Compared, int Copies);
