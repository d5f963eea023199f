namespace FlameEdge.Mqtt.Access;

/// <summary>A user's present rights at a running broker.</summary>
/// <param name="Access">The user's name and topic filters.</param>
/// <param name="IsComplete">True if the broker has the user exactly in the form that FlameEdge writes, with nothing else.</param>
/// <param name="Obstacle">Why FlameEdge does not delete the user, and what the owner can do; null if it can be deleted.</param>
internal sealed record HeldAccess(UserAccess Access, bool IsComplete, string? Obstacle)
{
    /// <summary>The user's other permissions, which an update removes, such as <c>has the role extra</c>.</summary>
    public IReadOnlyList<string> Others { get; init; } = [];

    /// <summary>The entry in <see cref="Others"/> for a right to subscribe without the right to receive.</summary>
    public static string Subscription(string filter) => $"subscribes to {filter}";
}
