using Microsoft.Extensions.Logging;

namespace FlameEdge.Waiting;

/// <summary>Logs failures of background work.</summary>
internal static partial class FailureLog
{
    /// <summary>A handler for a <see cref="TaskGroup"/> that logs each failure as an error.</summary>
    /// <param name="work">A name for the group's work, which starts the logged sentence.</param>
    public static Action<Exception> Of(ILogger logger, string work) => error => LogFailure(logger, work, error.Message, error);

    [LoggerMessage(Level = LogLevel.Error, Message = "{Work} had an unexpected error: {Cause}")]
    private static partial void LogFailure(ILogger logger, string work, string cause, Exception error);
}
