namespace FlameEdge.Channels;

/// <summary>What a job sends through a broker, and how large one message may be.</summary>
/// <param name="BodyBytes">The largest body that the receivers accept.</param>
/// <param name="HasCheckpoints">True on a fleet, whose controller fetches each checkpoint. Other runs keep them on their disk.</param>
internal sealed record MessageRoute(long BodyBytes, bool HasCheckpoints)
{
    public static MessageRoute OfFleet { get; } = new(MessageLimits.BodyBytes, HasCheckpoints: true);

    public static MessageRoute OfRun { get; } = new(MessageLimits.BodyBytes, HasCheckpoints: false);

    /// <summary>The route of a run whose options may raise the limit. A receiver with a lower limit refuses messages itself.</summary>
    public static MessageRoute Of(long assemblyBytes) => new(Math.Max(MessageLimits.BodyBytes, assemblyBytes), HasCheckpoints: false);
}
