namespace FlameEdge.Control.Jobs;

/// <summary>The settings of a controller.</summary>
public sealed class ControllerOptions
{
    /// <summary>The configuration section of these options.</summary>
    public const string SectionName = "FlameEdge:Controller";

    /// <summary>The default of <see cref="Name"/>.</summary>
    internal const string UsualName = "controller";

    /// <summary>The controller's name. It is one topic level, and also the MQTT user name.</summary>
    public string Name { get; set; } = UsualName;

    /// <summary>True to copy the state of the active controller, and to take over when that one is silent for 10 s.</summary>
    public bool IsStandby { get; set; }

    /// <summary>
    /// True to take over although another controller has a newer state, if no controller answers for 10 s. The jobs and models that only
    /// the newer state has are lost. Set it for one start. By default, the controller waits for the one with the newer state.
    /// </summary>
    public bool TakeOver { get; set; }

    /// <summary>Folder in which the controller stores its jobs.</summary>
    public string State { get; set; } = "controller-state";

    /// <summary>The fleet's policy file, which lists its controllers and operators. If null, every sender is accepted.</summary>
    public string? Policy { get; set; }

    /// <summary>
    /// File whose first line is the address of a webhook. The controller notifies it when a problem of the fleet begins or ends, such as
    /// a lost agent or a failed job. By default there is no webhook.
    /// </summary>
    public string? NotifyFile { get; set; }

    /// <summary>
    /// The webhook's format: <c>json</c>, <c>text</c>, <c>slack</c>, <c>teams</c>, <c>ntfy</c>, <c>discord</c> or <c>gotify</c>. By default
    /// the host of the address decides.
    /// </summary>
    public string? NotifyFormat { get; set; }

    /// <summary>
    /// Identifies this run of the controller. If two runs claim the same epoch, the one whose name sorts last stays in charge.
    /// </summary>
    public string Session { get; set; } = Guid.NewGuid().ToString("N")[..12];

    /// <summary>The program's name and version, for display.</summary>
    public string? Version { get; set; }

    /// <summary>
    /// How long the controller reads retained messages before it claims an epoch, and how long others may object to the claim.
    /// </summary>
    public TimeSpan Settling { get; set; } = TimeSpan.FromSeconds(1);

    /// <summary>How long the controller waits for an agent after it has connected, before the agent counts as lost.</summary>
    public TimeSpan ReturnGrace { get; set; } = TimeSpan.FromSeconds(4);

    /// <summary>How long workers may take to end by themselves once their job is completed.</summary>
    public TimeSpan EndGrace { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>How long agents may take to pause a job that is stopped, before its workers are taken away.</summary>
    public TimeSpan StopGrace { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>First pause before a failed worker is started again; doubled up to a minute.</summary>
    public TimeSpan RetryAfter { get; set; } = TimeSpan.FromSeconds(1);

    /// <summary>Timeout for fetching a file or a checkpoint. It begins again while bytes keep arriving.</summary>
    public TimeSpan FetchTimeout { get; set; } = TimeSpan.FromMinutes(2);

    /// <summary>The maximum number of agents with metrics of their own, such as their memory. Totals count all agents.</summary>
    public int MeasuredAgents { get; set; } = 1000;

    /// <summary>True from when the controller finds that another has gone on with its state, until it takes over again.</summary>
    internal bool HasSuccessor { get; set; }

    /// <summary>True if the controller begins as a standby.</summary>
    internal bool StandsBy => IsStandby || HasSuccessor;
}
