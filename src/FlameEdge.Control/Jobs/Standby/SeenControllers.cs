using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;

namespace FlameEdge.Control.Jobs.Standby;

/// <summary>The other controllers of the fleet, and when their echoes came.</summary>
internal sealed class SeenControllers(ControllerOptions options)
{
    /// <summary>The time between two echoes of a standby. The active controller answers each.</summary>
    public static readonly TimeSpan Beat = TimeSpan.FromSeconds(2);

    /// <summary>A controller counts as offline after this time without an echo.</summary>
    public static readonly TimeSpan Silence = TimeSpan.FromSeconds(10);

    private const int MaxControllers = 64;

    // One echo may be late.
    private static readonly TimeSpan s_longestGap = 2 * Beat;

    private readonly Dictionary<string, ControllerBirth> _births = new(StringComparer.Ordinal);
    private readonly Dictionary<string, TimeSpan> _echoedAt = new(StringComparer.Ordinal);
    private TimeSpan _listensSince;
    private TimeSpan? _ownEcho;

    /// <summary>The other controller with the highest epoch; null if there is none.</summary>
    public ControllerBirth? Active => _births.Values.Where(static birth => birth.Standby is not true).MaxBy(static birth => birth.Epoch);

    /// <summary>The standbys that get copies. One with another protocol number could lose stored models when it takes over.</summary>
    public IEnumerable<ControllerBirth> Standbys => AllStandbys.Where(static birth => birth.Protocol == Protocol.Number);

    /// <summary>The standbys that have sent an echo since this controller started.</summary>
    public IEnumerable<ControllerBirth> AllStandbys =>
        _births.Values.Where(birth => birth.Standby is true && _echoedAt.ContainsKey(birth.Controller));

    /// <summary>True once a standby has announced itself, or the active controller was named for tools.</summary>
    public bool IsPaired { get; set; } = options.StandsBy;

    /// <summary>True if a standby waits for an echo.</summary>
    public bool OwesEcho { get; set; }

    /// <summary>True once an active controller has sent an echo. Its birth message stays at the broker when it is gone.</summary>
    public bool HasActiveAnswered { get; private set; }

    /// <summary>The controllers and standbys that can have a later stage of this state. They may be gone.</summary>
    /// <param name="writer">The controller that has written the state. It may have gone on in the same epoch since it gave a copy.</param>
    public IEnumerable<ControllerBirth> SuccessorsOf(string? origin, long epoch, string? writer) =>
        _births.Values.Where(birth =>
            origin is not null
            && birth.Origin == origin
            && (birth.CopyEpoch ?? birth.Epoch) >= (birth.Controller == writer ? epoch : epoch + 1)
        );

    /// <summary>True if a birth message of that controller has arrived.</summary>
    public bool Knows(string name) => _births.ContainsKey(name);

    /// <summary>Records a birth message whose sender has been checked.</summary>
    public void Take(ControllerBirth birth, TimeSpan now)
    {
        var known = _births.GetValueOrDefault(birth.Controller);
        if (birth.Controller == options.Name || (known is null && _births.Count >= MaxControllers))
        {
            return;
        }

        _births[birth.Controller] = birth;
        IsPaired |= birth.Standby is true;
        if (birth.Standby is not true && (known?.Session, known?.Epoch) != (birth.Session, birth.Epoch))
        {
            _echoedAt[birth.Controller] = now;
        }
    }

    /// <summary>Records an echo of any controller, including this one.</summary>
    public void TakeEcho(string name, TimeSpan now)
    {
        if (name == options.Name)
        {
            if (!(now - _ownEcho <= s_longestGap))
            {
                _listensSince = now;
            }

            _ownEcho = now;
        }
        else if (_births.TryGetValue(name, out var birth))
        {
            _echoedAt[name] = now;
            OwesEcho |= birth.Standby is true;
            HasActiveAnswered |= birth.Standby is not true;
        }
    }

    /// <summary>True if a standby has sent an echo lately.</summary>
    public bool IsPresent(ControllerBirth standby, TimeSpan now) =>
        _echoedAt.TryGetValue(standby.Controller, out var last) && now - last < Silence;

    /// <summary>
    /// True if no active controller has sent an echo for <see cref="Silence"/>, although the broker returned all of this controller's
    /// echoes.
    /// </summary>
    public bool IsActiveSilent(TimeSpan now) =>
        now - _ownEcho <= s_longestGap
        && now - _listensSince >= Silence
        && (Active is not { } active || now - _echoedAt[active.Controller] >= Silence);
}
