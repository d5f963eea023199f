namespace FlameEdge.Control.Jobs.Requests;

/// <summary>A request that the controller has acted on.</summary>
/// <param name="Id">The name that the operator gave it.</param>
/// <param name="Time">When the controller acted.</param>
/// <param name="Withdrawn">The versions that it has withdrawn; null for none.</param>
internal sealed record DoneRequest(string Id, DateTimeOffset Time, IReadOnlyList<string>? Withdrawn);
