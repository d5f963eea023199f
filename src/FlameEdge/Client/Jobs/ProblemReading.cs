using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Topology;

namespace FlameEdge.Client.Jobs;

/// <summary>Reads the controller's list of problems, and judges from the controller's own messages whether it is current.</summary>
internal sealed class ProblemReading
{
    private const string Unseen = "lost agents, failed jobs and faults of models are not shown";
    private readonly string _name;
    private readonly ControllerBirth? _birth;
    private readonly AliveNote? _alive;
    private readonly string? _listFault;
    private readonly bool _isInDoubt;

    /// <param name="notices">The retained messages of <see cref="TopicsOf"/>.</param>
    /// <param name="controller">The controller that should be in charge.</param>
    /// <param name="senders">Who may be a controller, and whether it must sign.</param>
    public ProblemReading(IReadOnlyDictionary<BulletinTopic, Bulletin> notices, AgentId controller, SenderRules senders)
    {
        _name = controller.Value;
        _birth = FleetJson.Read(JsonOf(BulletinKind.Birth), FleetJson.Default.ControllerBirth);
        _alive = PresenceJson.ReadAlive(JsonOf(BulletinKind.Alive));
        _isInDoubt = notices.GetValueOrDefault(BulletinTopic.OfFleet(controller, BulletinKind.Alive))?.IsInDoubt == true;
        if (notices.GetValueOrDefault(ProblemList.Topic) is { Json.IsEmpty: false } notice)
        {
            var list = FleetJson.Read(notice.Json.Span, FleetJson.Default.ProblemList);
            _listFault =
                list is null || !SafeName.IsSafe(list.Controller) ? "it cannot be read"
                : !senders.MayControl(list.Controller) ? $"the policy lists no controller '{list.Controller}'"
                : senders.SignatureFault(notice.Signature, list.Controller);
            List = _listFault is null ? list : null;
        }

        ReadOnlySpan<byte> JsonOf(BulletinKind kind) =>
            notices.GetValueOrDefault(BulletinTopic.OfFleet(controller, kind)) is { } own ? own.Json.Span : default;
    }

    /// <summary>The retained list, of any controller; null if there is none that can be trusted.</summary>
    public ProblemList? List { get; }

    /// <summary>True if a list is retained that must not be trusted.</summary>
    public bool IsListRejected => _listFault is not null;

    /// <summary>True if the controller has ever connected.</summary>
    public bool IsKnown => _birth is not null || _alive is not null || List?.Controller == _name;

    /// <summary>True if the broker shows that the controller has no connection.</summary>
    public bool IsLost => _alive is { State: not AliveNote.Online };

    /// <summary>True if the list is from the controller's last run.</summary>
    public bool HasOwnList => List?.Controller == _name && (_birth?.Session ?? _alive?.Session ?? List.Session) == List.Session;

    /// <summary>The topics that a reading needs.</summary>
    public static BulletinTopic[] TopicsOf(AgentId controller) =>
        [ProblemList.Topic, BulletinTopic.OfFleet(controller, BulletinKind.Birth), BulletinTopic.OfFleet(controller, BulletinKind.Alive)];

    /// <summary>Reads the problems, and asks the controller if the broker shows it as connected.</summary>
    /// <param name="notices">What the session has just read. It includes <see cref="TopicsOf"/>.</param>
    public static async Task<(ProblemReading Reading, ProblemReport Report)> CheckAsync(
        OperatorSession session,
        IReadOnlyDictionary<BulletinTopic, Bulletin> notices,
        CancellationToken cancellationToken
    )
    {
        var reading = new ProblemReading(notices, session.Controller, session.Senders);
        if (!reading.IsKnown || reading.IsLost)
        {
            return (reading, reading.Report());
        }

        // A broker that has restarted may keep the life sign of a dead controller, and a blocked controller keeps its connection.
        var isAnswering = session.HasListing || await session.IsControllerAnsweringAsync(cancellationToken).ConfigureAwait(false);
        if (isAnswering && !reading.HasOwnList)
        {
            // A controller that has just started publishes its list before its first answer.
            var again = await session.ReadAsync(TopicsOf(session.Controller), cancellationToken).ConfigureAwait(false);
            reading = new(again, session.Controller, session.Senders);
        }

        return (reading, reading.Report(isAnswering));
    }

    /// <summary>The problems, with a dead controller.</summary>
    /// <param name="isAnswering">Whether the controller has answered a question; null if it was not asked.</param>
    public ProblemReport Report(bool? isAnswering = null)
    {
        var fault =
            IsLost ? "is not connected; start it again, and check its log"
            : _birth is { Standby: true } ? "is only a standby, and has not taken over; its log has the reason"
            : isAnswering != false ? null
            : "does not answer; check that it runs, and its log";
        var list = HasOwnList || (fault is not null && List?.Controller == _name) ? List : null;
        var count = Math.Max(list?.Count ?? 0, list?.Problems.Count ?? 0);
        if (fault is null)
        {
            var unknown = _isInDoubt && isAnswering is null ? $"'{_name}' {SenderStates.IsUnknown}, so the list may be out of date" : null;
            return new(list?.Problems ?? [], count, unknown ?? (list is null ? WhyUnseen() : null));
        }

        var dead = new FleetProblem
        {
            Kind = ProblemKinds.DeadController,
            Text = $"'{_name}' {fault}. Monitors go on, but no job starts and no lost agent is reported",
        };
        var doubt = list is null ? $"without a controller, {Unseen}" : "without a controller, the list of problems may be out of date";
        return new([dead, .. list?.Problems ?? []], count + 1, doubt);
    }

    private string WhyUnseen() =>
        this switch
        {
            { _listFault: { } fault } => $"the list of problems is ignored, because {fault}; {Unseen}",
            { List: { } other } when other.Controller != _name && !(other.Epoch < _birth?.Epoch) =>
                $"the list of problems is from the controller '{other.Controller}', and not from '{_name}'; {Unseen}",
            { IsKnown: false } => $"no controller has connected, so {Unseen}",
            _ => $"no list of problems has arrived from '{_name}', so {Unseen}. "
                + "Check that the broker lets it write live/_fleet/problems, and lets this user read that",
        };
}
