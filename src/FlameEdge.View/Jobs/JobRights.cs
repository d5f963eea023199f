using FlameEdge.Diagnostics;

namespace FlameEdge.View.Jobs;

/// <summary>Tells people why the broker refuses something about a job.</summary>
internal static class JobRights
{
    /// <summary>The fault with its usual reason.</summary>
    public static string Explain(FlameEdgeException error) =>
        error is ChannelException { Fault: not ChannelFault.BrokerUnreachable }
            ? $"This needs an operator's rights at the broker. Start the page with a user that has them. ({error.Message})"
            : error.Message;
}
