namespace FlameEdge.Agent;

/// <summary>What a worker stores before it runs, so that its agent can tell later that it died meanwhile.</summary>
/// <param name="Boot">The gateway's boot in which the worker began; null after a clean stop.</param>
/// <param name="Deaths">The deaths in a row before that start.</param>
/// <param name="Submission">The <see cref="Control.Fleet.TaskJob.Submission"/> in which they happened.</param>
/// <param name="HasLearned">True once the worker has finished a round or a batch. No death counts after that.</param>
internal sealed record StartMark(string? Boot = null, int Deaths = 0, int Submission = 0, bool HasLearned = false);
