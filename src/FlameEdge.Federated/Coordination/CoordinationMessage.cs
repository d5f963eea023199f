using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;

namespace FlameEdge.Federated.Coordination;

/// <summary>The JSON body of a <see cref="MessageKind.Plan"/>. Members that belong to other steps are omitted.</summary>
internal sealed record CoordinationMessage
{
    /// <summary>
    /// The steps: an aggregator asks for a plan, the coordinator sends it, and an aggregator reports a round's measurements.
    /// </summary>
    public const string Ask = "ask",
        Plan = "plan",
        Measured = "measured";

    private const int LargestBytes = 8 << 20;

    public required string Step { get; init; }

    public required string Run { get; init; }

    /// <summary>The round; 0 if a middle aggregator asks for a plan by its number.</summary>
    public int Round { get; init; }

    /// <summary>The plan's number. In the top aggregator's question, the plan that it follows so far.</summary>
    public int Number { get; init; }

    /// <summary>
    /// In a plan: the aggregators that take part (for the top aggregator), or the receiver's trainers (for a middle aggregator).
    /// </summary>
    public IReadOnlyList<string>? Members { get; init; }

    /// <summary>
    /// In the top aggregator's question: the seconds that each aggregator took for its last request; null if it was not counted.
    /// </summary>
    public IReadOnlyDictionary<string, double?>? Seconds { get; init; }

    /// <summary>
    /// In an asynchronous top aggregator's question: the seconds for which each aggregator has had a model without answering.
    /// </summary>
    public IReadOnlyDictionary<string, double>? Waiting { get; init; }

    /// <summary>In a measurement: the seconds that the aggregator spent on updates.</summary>
    public double Busy { get; init; }

    /// <summary>In a measurement: the seconds from the model's arrival until the aggregator's group finished.</summary>
    public double Took { get; init; }

    /// <summary>In a measurement: each update that was counted.</summary>
    public IReadOnlyList<MeasuredUpdate>? Updates { get; init; }

    public Message ToMessage() =>
        new()
        {
            Kind = MessageKind.Plan,
            Round = Round,
            Body = new ReadOnlySequence<byte>(FederatedJson.Write(this, PlanJson.Default.CoordinationMessage)),
        };

    /// <exception cref="PayloadException">The body is too large, or is not a coordination message.</exception>
    public static CoordinationMessage Read(Message message) =>
        message.Body.Length <= LargestBytes
            ? FederatedJson.Read(message.Body.ToArray(), PlanJson.Default.CoordinationMessage)
            : throw new PayloadException($"a coordination message has {message.Body.Length} bytes, at most {LargestBytes} are read");
}

/// <summary>The time and traffic of a trainer in one round, as its aggregator measured them.</summary>
/// <param name="Worker">The trainer.</param>
/// <param name="Seconds">Time from sending the model until the whole update arrived.</param>
/// <param name="Trained">The part of that time that the trainer reports as training.</param>
/// <param name="Bytes">Size of model and update together.</param>
internal sealed record MeasuredUpdate(string Worker, double Seconds, double Trained, long Bytes);
