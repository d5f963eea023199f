using FlameEdge.Tasklets;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Federated.Exchange;

/// <summary>Logs failures of a worker's background work.</summary>
internal static partial class BackgroundLog
{
    /// <summary>A handler that logs each failure of <paramref name="work"/>, such as "training".</summary>
    public static Action<Exception> Of(RoleContext context, string work) =>
        error => LogFailed(context.Logger, context.Worker.Id, work, error.Message);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Worker}: {Work} failed: {Cause}")]
    private static partial void LogFailed(ILogger logger, WorkerId worker, string work, string cause);
}
