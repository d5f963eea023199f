namespace FlameEdge.Mqtt.Connecting;

/// <summary>
/// Computes the pause before a reconnect. Random pauses spread out the clients that a broker's restart disconnected together.
/// </summary>
/// <remarks>Each connection has its own instance. It reads no clock, and its random numbers have a seed.</remarks>
/// <param name="first">The first pause while a program starts; doubled each time.</param>
/// <param name="atMost">The longest pause while a program starts.</param>
/// <param name="isSet">True if the user has set both pauses. They then apply to every reconnect.</param>
/// <param name="random">Spreads the clients.</param>
internal sealed class ReconnectPolicy(TimeSpan first, TimeSpan atMost, bool isSet, Random random)
{
    /// <summary>
    /// A connection that lasts this long counts as a success. A broker that rejects one of its first requests ends it sooner.
    /// </summary>
    public static readonly TimeSpan Proved = TimeSpan.FromSeconds(2);

    // So many connections in a row may end early before the pauses grow.
    private const int ForgivenLosses = 2;

    // These attempts outlast a cut of a few seconds. After them, 1,000 connections make about 110 attempts a second.
    private const int EarlyAttempts = 4;

    private static readonly (TimeSpan Least, TimeSpan Most) s_first = (TimeSpan.Zero, TimeSpan.FromSeconds(1));
    private static readonly (TimeSpan Least, TimeSpan Most) s_early = (TimeSpan.FromSeconds(0.75), TimeSpan.FromSeconds(1.5));
    private static readonly (TimeSpan Least, TimeSpan Most) s_spreading = (TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(9));
    private static readonly (TimeSpan Least, TimeSpan Most) s_further = (TimeSpan.FromSeconds(6), TimeSpan.FromSeconds(12));
    private static readonly (TimeSpan Least, TimeSpan Most) s_longest = (TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(60));
    private static readonly (TimeSpan Least, TimeSpan Most) s_nextNode = (TimeSpan.FromSeconds(0.5), TimeSpan.FromSeconds(1));

    private int _unproved;
    private int _attempts;
    private int _quickUsed;
    private int _refusals;

    /// <summary>The number of broker addresses. The pause doubles only once in each pass through them.</summary>
    public int Addresses { get; init; } = 1;

    /// <summary>
    /// The number of attempts after a loss that wait at most a second, because another node of a cluster may be available.
    /// </summary>
    public int QuickAttempts { get; init; }

    /// <summary>The pause after a failed attempt while the program starts. It is short, because a person is waiting.</summary>
    public TimeSpan AtStart()
    {
        var pause = Grown();
        _attempts++;
        return pause;
    }

    /// <summary>The pause after a connection was lost.</summary>
    /// <param name="kind">How the connection ended.</param>
    /// <param name="lifetime">How long the connection lasted.</param>
    public TimeSpan AfterLoss(LossKind kind, TimeSpan lifetime)
    {
        (_unproved, _attempts, _quickUsed) = lifetime < Proved ? (_unproved + 1, 0, _quickUsed) : (0, 0, 0);
        _refusals = 0;
        if (isSet)
        {
            return kind == LossKind.NameTaken ? atMost : Grown();
        }

        return Within(
            kind == LossKind.NameTaken ? s_longest
            : TakeQuick() || _unproved <= ForgivenLosses ? s_first
            : Doubled()
        );
    }

    /// <summary>The pause after an attempt to connect has failed.</summary>
    /// <param name="isRefused">True if a login or a certificate was refused. Each such attempt costs a TLS handshake.</param>
    public TimeSpan AfterFailure(bool isRefused = false)
    {
        _refusals = isRefused ? _refusals + 1 : 0;
        _attempts++;
        if (isSet)
        {
            return Grown();
        }

        return Within(
            TakeQuick() ? s_nextNode
            : isRefused || _unproved > ForgivenLosses || _attempts > EarlyAttempts + 1 ? Doubled()
            : _attempts <= EarlyAttempts ? s_early
            : s_spreading
        );
    }

    private bool TakeQuick()
    {
        var isLeft = _quickUsed < QuickAttempts;
        _quickUsed += isLeft ? 1 : 0;
        return isLeft;
    }

    // Only short-lived connections and refusals double the pause. A broker's outage must not delay its clients' return.
    private (TimeSpan Least, TimeSpan Most) Doubled()
    {
        var factor = 1 << Math.Clamp(Math.Max(_unproved - ForgivenLosses, _refusals) - 1, 0, 3);
        var least = s_further.Least * factor;
        var most = s_further.Most * factor;
        return most < s_longest.Most ? (least, most) : s_longest;
    }

    private TimeSpan Grown()
    {
        // Up to 30 doublings, which is more than any sensible limit needs.
        var pause = first * Math.Pow(2, Math.Min(30, (_attempts + Math.Max(0, _unproved - 1)) / Addresses));
        return Within((Least(pause) / 2, Least(pause)));
    }

    private TimeSpan Least(TimeSpan pause) => pause < atMost ? pause : atMost;

    private TimeSpan Within((TimeSpan Least, TimeSpan Most) range) => range.Least + ((range.Most - range.Least) * random.NextDouble());
}
