namespace FlameEdge.Agent;

/// <summary>The exit codes of both programs; docs/exit-codes.md has the cause and the remedy of each.</summary>
public static class ExitCode
{
    /// <summary>The program finished successfully.</summary>
    public const int Ok = 0;

    /// <summary>The command line, the job file or the topology cannot work as written.</summary>
    public const int BadJob = 2;

    /// <summary>The broker cannot be reached, or was lost for too long.</summary>
    public const int BrokerUnreachable = 10;

    /// <summary>The embedded broker's port is taken.</summary>
    public const int PortInUse = 11;

    /// <summary>Another controller has taken over the fleet.</summary>
    public const int Superseded = 12;

    /// <summary>The job's own stop rules ended it, because it had no quorum.</summary>
    public const int JobFailed = 30;

    /// <summary>Data or a model file is missing, broken or does not fit.</summary>
    public const int BadData = 40;

    /// <summary>A peer that this process needs did not join in time.</summary>
    public const int TimedOut = 50;

    /// <summary>The state or output folder cannot be read or written.</summary>
    public const int BadState = 60;

    /// <summary>An internal error of FlameEdge. The message asks for a bug report.</summary>
    public const int Internal = 70;

    /// <summary>Interrupted by the user.</summary>
    public const int Interrupted = 130;
}
