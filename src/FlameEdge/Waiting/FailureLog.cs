using Microsoft.Extensions.Logging;

namespace FlameEdge.Waiting;

/// <summary>Logs failures of background work.</summary>
internal static partial class FailureLog
{
    /// <summary>A handler for a <see cref="TaskGroup"/> that logs each failure as an error.</summary>
    /// <param name="logger">Where to log.</param>
    /// <param name="work">What the group does, as the start of a sentence.</param>
    public static Action<Exception> Of(ILogger logger, string work) => error => LogFailure(logger, work, error.Message, error);

    [LoggerMessage(Level = LogLevel.Error, Message = "{Work} had an unexpected error: {Cause}")]
    private static partial void LogFailure(ILogger logger, string work, string cause, Exception error);
}
