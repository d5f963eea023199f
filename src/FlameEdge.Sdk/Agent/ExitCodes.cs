using FlameEdge.Diagnostics;

namespace FlameEdge.Agent;

/// <summary>Which exit code a fault ends a program with.</summary>
internal static class ExitCodes
{
    public static int Of(Exception exception) =>
        exception switch
        {
            TopologyException => ExitCode.BadJob,
            DatasetException or ModelMismatchException or PayloadException => ExitCode.BadData,
            ChannelException { Fault: ChannelFault.PortInUse } => ExitCode.PortInUse,
            ChannelException { Fault: ChannelFault.Fenced } => ExitCode.Superseded,
            ChannelException => ExitCode.BrokerUnreachable,
            JobFailedException { IsTimeout: true } => ExitCode.TimedOut,
            JobFailedException or UserCodeException => ExitCode.JobFailed,

            // An IOException is mostly a reader of our output that went away, as in `flame-edge … | head`.
            StateException or IOException or UnauthorizedAccessException => ExitCode.BadState,
            _ => ExitCode.Internal,
        };
}
