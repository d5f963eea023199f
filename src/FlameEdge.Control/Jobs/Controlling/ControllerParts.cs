using FlameEdge.Channels;
using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Problems;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Control.Jobs.Controlling;

/// <summary>The objects that the parts of a running controller share. Only the controller's loop may use <see cref="Core"/>.</summary>
internal sealed record ControllerParts(
    ControllerCore Core,
    ControllerInbox Inbox,
    IBulletin Bulletin,
    IStateStore State,
    ControllerOptions Options,
    TimeProvider Time,
    ILogger Logger
)
{
    public ControllerOutbox Outbox { get; } = new(Bulletin);

    /// <summary>The fleet's problems.</summary>
    public ProblemBook Problems { get; init; } = new(Core);

    public ControllerLog Log { get; } = new(Logger);

    /// <summary>Completes when the controller has read its state. A standby does so when it takes over.</summary>
    public TaskCompletionSource Loaded { get; init; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <inheritdoc cref="Controller.TakeDownAsync"/>
    public Func<AgentId, CancellationToken, Task>? TakeDownAsync { get; init; }

    /// <inheritdoc cref="Controller.GiveBackMemoryAsync"/>
    public Func<Task>? GiveBackMemoryAsync { get; init; }

    /// <summary>Reads stored content for agents and standbys.</summary>
    public ContentMemory Memory => field ??= new(State.BlobsOf(ContentEndpoint.Controller), GiveBackMemoryAsync);

    /// <inheritdoc cref="Controller.MakeModel"/>
    public MakeModel? MakeModel { get; init; }

    /// <inheritdoc cref="Controller.Live"/>
    public ILiveBoard? Live { get; init; }

    /// <summary>Creates the controller's birth message.</summary>
    public ControllerBirth Birth() =>
        new()
        {
            Controller = Options.Name,
            Epoch = Core.Epoch,
            Session = Options.Session,
            Origin = Core.Origin,
            Version = Options.Version,
            Protocol = Protocol.Number,
        };

    /// <summary>One of the controller's own topics.</summary>
    public BulletinTopic OwnTopic(BulletinKind kind) => BulletinTopic.OfFleet(new AgentId(Options.Name), kind);
}
