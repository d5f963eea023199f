using Microsoft.Extensions.Logging;

namespace FlameEdge.Control.Jobs.Controlling;

/// <summary>The lines of the controller's log.</summary>
internal sealed partial class ControllerLog(ILogger logger)
{
    [LoggerMessage(LogLevel.Information, "controller '{Name}' is in charge with epoch {Epoch} and {Jobs} jobs")]
    public partial void LogStarted(string name, long epoch, int jobs);

    [LoggerMessage(
        LogLevel.Warning,
        "controller '{Name}' uses epoch {Epoch}, because an agent followed a higher one and no other controller uses it"
    )]
    public partial void LogClaimed(string name, long epoch);

    [LoggerMessage(LogLevel.Information, "controller '{Name}' stands by, and takes over after {Seconds} s without an active controller")]
    public partial void LogStandby(string name, double seconds);

    [LoggerMessage(LogLevel.Information, "the standby has a copy of '{Active}' with {Jobs} jobs")]
    public partial void LogCopied(string active, int jobs);

    [LoggerMessage(LogLevel.Warning, "the standby cannot copy the state of '{Active}': {Why}")]
    public partial void LogNotCopied(string active, string why);

    [LoggerMessage(LogLevel.Warning, "controller '{Name}' takes over: {Why}")]
    public partial void LogTakesOver(string name, string why);

    [LoggerMessage(LogLevel.Warning, "{What}")]
    public partial void LogWarning(string what);

    [LoggerMessage(LogLevel.Warning, "messages from '{Sender}' are ignored ({Count} so far): {Why}")]
    public partial void LogIgnored(string sender, long count, string why);

    [LoggerMessage(LogLevel.Warning, "controller '{Name}' has connected again; agents that do not report in time count as lost")]
    public partial void LogReconnected(string name);

    [LoggerMessage(
        LogLevel.Warning,
        "the checkpoint of job {Job} could not be received: {Why}. It stays on its gateway, which offers it or a later one again"
    )]
    public partial void LogNotFetched(string job, string why);

    [LoggerMessage(LogLevel.Error, "the controller's work on {What} has failed")]
    public partial void LogFailed(string what, Exception error);

    [LoggerMessage(LogLevel.Warning, "the model of job {Job} cannot be used on live data: {Why}")]
    public partial void LogNoModel(string job, string why);
}
