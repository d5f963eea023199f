using Microsoft.Extensions.Logging;

namespace FlameEdge.Live.Notifying;

/// <summary>The lines about notifications in the log.</summary>
internal sealed partial class NotifyLog(ILogger logger)
{
    [LoggerMessage(LogLevel.Information, "The notification \"{Text}\" is sent: {Outcome}.")]
    public partial void LogDelivered(string text, string outcome);

    [LoggerMessage(LogLevel.Warning, "Notifications wait and are tried again: {Why}.")]
    public partial void LogWaiting(string why);

    [LoggerMessage(LogLevel.Information, "Notifications wait: {Why}.")]
    public partial void LogPaced(string why);

    [LoggerMessage(LogLevel.Information, "{Count} notifications for the webhook in {File} become one summary.")]
    public partial void LogSummarised(int count, string file);

    [LoggerMessage(LogLevel.Warning, "The notification \"{Text}\" for the webhook in {File} is lost, and was only counted: {Why}.")]
    public partial void LogLost(string text, string file, string why);

    [LoggerMessage(LogLevel.Warning, "The heartbeat does not arrive: {Why}.")]
    public partial void LogNoHeartbeat(string why);

    [LoggerMessage(LogLevel.Information, "The notification \"{Text}\" for the webhook in {File} is dropped: {Why}.")]
    public partial void LogDropped(string text, string file, string why);

    [LoggerMessage(LogLevel.Warning, "The notification \"{Text}\" is dropped: its webhook is not configured any more.")]
    public partial void LogOrphaned(string text);

    [LoggerMessage(LogLevel.Information, "The alarm \"{Text}\" is reported in {Seconds} s if it lasts, to limit the number of messages.")]
    public partial void LogHeld(string text, double seconds);

    [LoggerMessage(LogLevel.Information, "The alarm \"{Text}\" gets no notification: {Why}.")]
    public partial void LogSkipped(string text, string why);

    [LoggerMessage(LogLevel.Warning, "Notifications cannot be sent: {Why}.")]
    public partial void LogNoAddress(string why);

    [LoggerMessage(LogLevel.Warning, "Notifications go on, but a restart may lose or repeat some: {Why}")]
    public partial void LogUnstored(string why);

    [LoggerMessage(LogLevel.Warning, "The stored notifications '{Key}' are damaged and are dropped.")]
    public partial void LogDamaged(string key);
}
