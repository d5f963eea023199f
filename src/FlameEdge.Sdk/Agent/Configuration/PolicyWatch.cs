using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent.Configuration;

/// <summary>Who may be what by the owner's policy file, which may change while the program runs. A file that cannot be read leaves the last rules in force.</summary>
internal sealed partial class PolicyWatch
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(5);
    private readonly string? path;
    private readonly TimeProvider time;
    private readonly ILogger logger;
    private readonly Lock gate = new();
    private SenderRules present;
    private DateTime changed;
    private long looked;

    /// <param name="path">The policy file; null for none.</param>
    /// <param name="policy">What it says at the start.</param>
    /// <param name="time">The clock.</param>
    /// <param name="logger">Gets a line when the rules change or the file cannot be read.</param>
    public PolicyWatch(string? path, AgentPolicy policy, TimeProvider time, ILogger logger)
    {
        (this.path, this.time, this.logger, present) = (path, time, logger, policy.Senders);
        looked = time.GetTimestamp();
changed = path is null ? default : File.GetLastWriteTimeUtc(path);
    }

    /// <summary>The rules, at most five seconds old.</summary>
    public SenderRules Present
    {
        get
        {
            lock (gate)
            {
                if (path is not null && time.GetElapsedTime(looked) >= Pause)
                {
                    looked = time.GetTimestamp();
                    Look(path);
                }

                return present;
            }
        }
    }

    private void Look(string file)
    {
        var last = File.GetLastWriteTimeUtc(file);
        if (last == changed)
        {
            return;
        }

        changed = last;
        try
        {
            present = AgentPolicy.Read(file).Senders;
            LogRead(file);
        }
        catch (TopologyException exception)
        {
            LogKept(exception.Message);
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "The changed policy {File} is in force.")]
    private partial void LogRead(string file);

    [LoggerMessage(Level = LogLevel.Error, Message = "{Why} The last policy that could be read stays in force.")]
    private partial void LogKept(string why);
}
