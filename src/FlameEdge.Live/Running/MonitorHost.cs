using FlameEdge.Channels;
using FlameEdge.Live.Classifying;
using FlameEdge.Live.Journal;
using FlameEdge.Live.Notifying;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Live;

/// <summary>The services that monitors need from their agent.</summary>
internal sealed record MonitorHost
{
    /// <summary>The agent that runs the monitors.</summary>
    public required AgentId Agent { get; init; }

    /// <summary>The board on which the monitors publish.</summary>
    public required ILiveBoard Board { get; init; }

    /// <summary>The store for state that must survive a restart.</summary>
    public required IStateStore State { get; init; }

    /// <summary>The only folder that models are read from.</summary>
    public required string DataFolder { get; init; }

    /// <summary>The models that jobs have learned; null if no fleet provides any.</summary>
    public JobModels? Models { get; init; }

    /// <summary>Returns the live learner of a dataset, or null if it has none.</summary>
    internal Func<string, IWindowLearner?> LearnerOf { get; init; } = static _ => null;

    /// <summary>
    /// Reads the agent's retained live messages from the broker. Takes the discovery prefixes to search for announcements.
    /// </summary>
    internal Func<IReadOnlyCollection<string>, CancellationToken, Task<IReadOnlyList<LiveMessage>>> FindRetained { get; init; } =
        static (_, _) => Task.FromResult<IReadOnlyList<LiveMessage>>([]);

    /// <summary>When the agent's last run last wrote its state; null if that is not known.</summary>
    internal DateTimeOffset? LastActive { get; init; }

    /// <summary>False if the gateway's owner has turned the command <c>history</c> off.</summary>
    internal bool SendsHistory { get; init; } = true;

    /// <summary>True if the broker is a cluster, which keeps no requests for an agent that is away.</summary>
    internal bool IsCluster { get; init; }

    /// <summary>The journal of all the agent's monitors; null for a monitor that runs alone.</summary>
    internal AgentJournal? Journal { get; init; }

    /// <summary>Reports alarms to webhooks.</summary>
    internal Notifier? Notifier { get; init; }

    /// <summary>Opens models.</summary>
    public required OpenClassifier Open { get; init; }

    /// <summary>Returns true if sensor messages can arrive at present.</summary>
    public required Func<bool> IsListening { get; init; }

    /// <summary>Time since any byte came from the broker on the connection of sensors' messages.</summary>
    internal Func<TimeSpan> BrokerQuiet { get; init; } = static () => TimeSpan.Zero;

    /// <summary>Sends a ping to the broker on the connection for sensor messages, without waiting for the reply.</summary>
    internal Action Ping { get; init; } = static () => { };

    /// <summary>Returns the number of the connection for which posts wait; 0 while there is none, or if they never wait.</summary>
    internal Func<int> Connection { get; init; } = static () => 0;

    /// <summary>Called when every monitor has published all its devices, for the first time and later.</summary>
    internal Action Published { get; init; } = static () => { };

    /// <summary>Reports that a message on a topic was rejected. Takes the topic and the reason.</summary>
    public required Func<string, string, CancellationToken, Task> Refuse { get; init; }

    /// <summary>Receives a log line for each problem.</summary>
    public required Action<string> Tell { get; init; }

    /// <summary>The clock.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;
}
