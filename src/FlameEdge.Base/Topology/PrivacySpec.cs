using System.Globalization;

namespace FlameEdge.Topology;

/// <summary>Differential privacy of a job's trainers.</summary>
public sealed record PrivacySpec
{
    /// <summary>The aggregator adds the noise and must be trusted. The models reveal little about any single trainer.</summary>
    public const string Server = "server";

    /// <summary>
    /// Each trainer adds noise to its own update. No other party needs to be trusted, but the model contains far more noise.
    /// </summary>
    public const string Client = "client";

    /// <summary><see cref="Server"/> or <see cref="Client"/>.</summary>
    public required string Kind { get; init; }

    /// <summary>The clipping norm S: the maximum Euclidean norm of a trainer's change; above 0.</summary>
    public double Clip { get; init; }

    /// <summary>The noise multiplier z; above 0. The noise has the deviation z S, and is added to the sum or to each update.</summary>
    public double Noise { get; init; }

    /// <summary>
    /// The privacy budget ε. A round that would exceed it is not started. If null, the spent privacy is counted but not limited.
    /// </summary>
    public double? Epsilon { get; init; }

    /// <summary>The δ of the budget and of the reported privacy; in (0, 1).</summary>
    public double Delta { get; init; } = 1e-5;

    /// <summary>All settings in one line.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Kind} {Clip} {Noise} {Epsilon} {Delta}");
}
