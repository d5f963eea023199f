using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent.Configuration;

/// <summary>
/// Provides the sender rules of the policy file, and reloads them when the file changes. If the file cannot be read, the last rules stay in
/// force.
/// </summary>
internal sealed partial class PolicyWatch
{
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(5);
    private readonly string? _path;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly Lock _gate = new();
    private SenderRules _present;
    private DateTime _changed;
    private long _checkedAt;

    /// <param name="path">The policy file; null for none.</param>
    /// <param name="policy">The policy as it was read at the start.</param>
    /// <param name="logger">Gets a line when the rules change or the file cannot be read.</param>
    public PolicyWatch(string? path, AgentPolicy policy, TimeProvider time, ILogger logger)
    {
        (_path, _time, _logger, _present) = (path, time, logger, policy.Senders);
        _checkedAt = time.GetTimestamp();
        _changed = path is null ? default : File.GetLastWriteTimeUtc(path);
    }

    /// <summary>The rules, at most five seconds old.</summary>
    public SenderRules Present
    {
        get
        {
            lock (_gate)
            {
                if (_path is not null && _time.GetElapsedTime(_checkedAt) >= s_pause)
                {
                    _checkedAt = _time.GetTimestamp();
                    ReloadIfChanged(_path);
                }

                return _present;
            }
        }
    }

    private void ReloadIfChanged(string file)
    {
        var last = File.GetLastWriteTimeUtc(file);
        if (last == _changed)
        {
            return;
        }

        _changed = last;
        try
        {
            _present = AgentPolicy.Read(file).Senders;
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
