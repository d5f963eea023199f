namespace FlameEdge.Diagnostics;

/// <summary>
/// Base of all errors that a user can correct. The message names what is wrong, where, and what to do. It never contains a password.
/// </summary>
public abstract class FlameEdgeException(string message, Exception? inner = null) : Exception(Passwords.Hide(message), inner);

/// <summary>The job, or another file with settings, cannot work as written.</summary>
public sealed class TopologyException(string message, Exception? inner = null) : FlameEdgeException(message, inner);

/// <summary>A data file is missing, damaged, or not what the job describes.</summary>
public sealed class DatasetException(string message, Exception? inner = null)
    : FlameEdgeException(Excerpt.InQuotes(Passwords.Hide(message)), inner)
{
    /// <summary>The message for other machines, without data values. By default it equals the full message.</summary>
    internal string ForOthers
    {
        get => field ?? Message;
        init => field = Passwords.Hide(value);
    }

    /// <summary>True if the rules of an earlier version may accept the data.</summary>
    internal bool DependsOnRules { get; set; }

    /// <summary>Creates an error whose message quotes data values.</summary>
    internal static DatasetException Of(DataText message, Exception? inner = null) =>
        new(message.Whole, inner) { ForOthers = message.ForOthers };
}

/// <summary>Two models do not fit each other, or a model does not fit the data.</summary>
public sealed class ModelMismatchException(string message, Exception? inner = null)
    : FlameEdgeException(Excerpt.InQuotes(Passwords.Hide(message)), inner);

/// <summary>Received bytes are damaged or not valid.</summary>
public sealed class PayloadException(string message, Exception? inner = null) : FlameEdgeException(message, inner);

/// <summary>A broker or another worker cannot be reached.</summary>
public sealed class ChannelException(string message, Exception? inner = null) : FlameEdgeException(message, inner)
{
    /// <summary>The kind of failure, for callers that choose an exit code or decide on a retry.</summary>
    public ChannelFault Fault { get; init; }

    /// <summary>True if the broker refused a request that it may accept later.</summary>
    internal bool IsTemporary { get; init; }

    /// <summary>True if the message is too large for its receiver, so that each repetition would be refused too.</summary>
    internal bool IsLasting { get; init; }
}

/// <summary>The kind of failure that a <see cref="ChannelException"/> reports.</summary>
public enum ChannelFault
{
    /// <summary>A failure that no other value describes.</summary>
    Other,

    /// <summary>The broker did not answer, or refused this client.</summary>
    BrokerUnreachable,

    /// <summary>The embedded broker's port is taken by another program.</summary>
    PortInUse,

    /// <summary>The peer is offline, has left, or has restarted.</summary>
    PeerLeft,

    /// <summary>The peer is online, but did not accept the message in time.</summary>
    TimedOut,

    /// <summary>The peer will never accept this message, because it exceeds the peer's limits or repeatedly arrives damaged.</summary>
    Refused,

    /// <summary>A newer run of this worker has taken its place.</summary>
    Fenced,
}

/// <summary>The state folder cannot be read or written.</summary>
public sealed class StateException(string message, Exception? inner = null) : FlameEdgeException(message, inner);

/// <summary>
/// Custom code has failed: a role, an engine, a trainer, a module, a loss, a selector, a robust rule or an optimizer.
/// The exception that it threw is the inner exception.
/// </summary>
/// <param name="kind">The kind of code that failed, such as <c>role</c> or <c>robust rule</c>.</param>
/// <param name="name">The name of the custom code in the job.</param>
/// <param name="message">What is wrong, and what to do.</param>
/// <param name="inner">The exception that the code threw; null if the code returned an unusable result.</param>
public sealed class UserCodeException(string kind, string name, string message, Exception? inner = null)
    : FlameEdgeException(message, inner)
{
    /// <summary>
    /// The kind of code that failed: <c>role</c>, <c>engine</c>, <c>trainer</c>, <c>module</c>, <c>loss</c>, <c>selector</c>,
    /// <c>robust rule</c> or <c>optimizer</c>.
    /// </summary>
    public string Kind { get; } = kind;

    /// <summary>The name of the custom code in the job.</summary>
    public string Name { get; } = name;

    /// <summary>What the code has printed or thrown; null for nothing. It can quote data, so it must stay on this machine.</summary>
    internal string? Detail { get; init; }

    /// <summary>The same error with its detail in the message, for the local user.</summary>
    internal UserCodeException WithDetail() => Detail is null ? this : new(Kind, Name, $"{Message}: {Detail}", InnerException);
}

/// <summary>
/// Too few workers are online for a round. Nothing is lost: the worker restarts from its stored state and waits for the others.
/// </summary>
internal sealed class QuorumMissingException(string message) : FlameEdgeException(message);

/// <summary>The job has failed, because it had no quorum or a worker did not connect in time.</summary>
public sealed class JobFailedException(string message, Exception? inner = null) : FlameEdgeException(message, inner)
{
    /// <summary>True if a worker that this one depends on did not connect in time.</summary>
    public bool IsTimeout { get; init; }

    /// <summary>True if messages between the user's own roles are missing. The end of the job does not excuse that.</summary>
    internal bool LacksMessages { get; init; }
}
