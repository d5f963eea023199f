using FlameEdge.Diagnostics;

namespace FlameEdge.View.Jobs;

/// <summary>Explains why the broker refuses a request about a job.</summary>
internal static class JobRights
{
    /// <summary>The error's message, with the usual cause added if the broker was reachable.</summary>
    public static string Explain(FlameEdgeException error) =>
        error is ChannelException { Fault: not ChannelFault.BrokerUnreachable }
            ? $"This needs an operator's rights at the broker. Start the dashboard with a user that has them. ({error.Message})"
            : error.Message;
}
