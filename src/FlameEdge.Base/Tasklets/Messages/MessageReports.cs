using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Tasklets.Messages;

/// <summary>Counts the dropped messages of a channel, and reports drops and long waits. Each text appears once. Thread-safe.</summary>
internal sealed partial class MessageReports(MessageSetup setup)
{
    /// <summary>How long a wait stays unreported. Workers that start together meet sooner.</summary>
    public static readonly TimeSpan QuietTime = TimeSpan.FromSeconds(5);

    // A faulty sender can cause any number of different reasons.
    private const int MostTexts = 32;

    private readonly HashSet<string> _reasons = new(StringComparer.Ordinal);
    private readonly HashSet<string> _waits = new(StringComparer.Ordinal);
    private long _dropped;

    public long Dropped => Interlocked.Read(ref _dropped);

    /// <param name="metric">The reason in the metric of dropped messages.</param>
    /// <param name="what">The message and its peer: <c>a Wear from press_0</c>.</param>
    public void Drop(string metric, string what, string why, long count = 1)
    {
        Interlocked.Add(ref _dropped, count);
        FlameEdgeMeter.Drop(metric, count);
        if (IsNew(_reasons, why))
        {
            LogDrop(setup.Logger, setup.Self, what, setup.Name, why);
        }
    }

    /// <summary>Reports a long wait.</summary>
    public void Wait(string line)
    {
        if (IsNew(_waits, line))
        {
            setup.Say(line);
        }
    }

    /// <summary>Reports a long wait for absent workers, also in the job's status. Call <c>Lacks(null)</c> when it is over.</summary>
    public void WaitForAbsent(string names)
    {
        var line = $"waits for {names} to join channel '{setup.Name}'";
        Wait(line);
        setup.Lacks(line);
    }

    /// <summary>The error for a wait that has outlasted the job's patience.</summary>
    public JobFailedException TimedOut(string what, string advice) =>
        new($"{setup.Self} waited {setup.Patience:g} for {what} channel '{setup.Name}'. {advice}")
        {
            IsTimeout = true,
            LacksMessages = true,
        };

    /// <summary>The error for a stream that lacks the messages of peers that finished before this worker's restart.</summary>
    public JobFailedException Lost(IReadOnlyList<WorkerId> senders) =>
        new(
            $"{ShortList.Of(senders)} finished before {setup.Self} restarted, and the messages on channel '{setup.Name}' are not stored. "
                + "Submit the job again"
        )
        {
            LacksMessages = true,
        };

    public void StateFailed(string cause) => LogNoState(setup.Logger, setup.Self, cause);

    public void NoticeFailed(string cause) => LogNoNotice(setup.Logger, setup.Self, cause);

    public void ReportTotal()
    {
        if (Dropped is > 0 and var dropped)
        {
            LogTotal(setup.Logger, setup.Self, setup.Name, dropped);
        }
    }

    private static bool IsNew(HashSet<string> known, string text)
    {
        lock (known)
        {
            return known.Count < MostTexts && known.Add(text);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Worker} dropped {What} on channel '{Channel}': {Why}. Further drops for this reason are only counted."
    )]
    private static partial void LogDrop(ILogger logger, WorkerId worker, string what, ChannelName channel, string why);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Worker} ends with dropped messages on channel '{Channel}': {Count} in all")]
    private static partial void LogTotal(ILogger logger, WorkerId worker, ChannelName channel, long count);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Worker} cannot remember which peers have finished, so it may wait for them after a restart: {Cause}"
    )]
    private static partial void LogNoState(ILogger logger, WorkerId worker, string cause);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Worker} could not notify all its peers that it has finished: {Cause}")]
    private static partial void LogNoNotice(ILogger logger, WorkerId worker, string cause);
}
