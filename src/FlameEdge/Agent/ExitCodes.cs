using FlameEdge.Diagnostics;

namespace FlameEdge.Agent;

/// <summary>Maps an exception to the program's exit code.</summary>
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

            // An IOException usually means that the reader of the output closed the pipe, as in `flame-edge … | head`.
            StateException or IOException or UnauthorizedAccessException => ExitCode.BadState,
            _ => ExitCode.Internal,
        };
}
