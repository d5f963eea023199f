using FlameEdge.Rounds;

namespace FlameEdge.Agent.Running;

/// <summary>Names the workers that delayed the rounds of a run.</summary>
internal static class DelayText
{
    /// <summary>One line with the worst delays; null if there are none.</summary>
    public static string? Of(IReadOnlyList<WorkerDelay>? delays) =>
        delays is { Count: > 0 }
            ? $"rounds waited for: {string.Join(", ", delays.Take(WorkerDelay.MaxNamed).Select(TextOf))}"
                + (delays.Count > WorkerDelay.MaxNamed ? ", and others" : string.Empty)
            : null;

    private static string TextOf(WorkerDelay delay) =>
        $"{delay.Worker} ({(delay.Dataset is null ? string.Empty : $"dataset {delay.Dataset}, ")}"
        + $"{Figures.Seconds(delay.Seconds)} in {delay.Rounds} {(delay.Rounds == 1 ? "round" : "rounds")})";
}
