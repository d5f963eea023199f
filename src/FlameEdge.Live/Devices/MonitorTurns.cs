using FlameEdge.Channels;

namespace FlameEdge.Live.Devices;

/// <summary>Decides when a monitor's turn is due, and takes it. In a turn, the monitor evaluates the devices that are due.</summary>
/// <remarks>Thread-safe.</remarks>
/// <param name="gate">Guards the devices.</param>
internal sealed class MonitorTurns(
    Lock gate,
    MonitorClock clock,
    WatchedDevices devices,
    DevicePosts posts,
    ClassPosts classPosts,
    DeviceTurns deviceTurns
)
{
    /// <summary>The longest interval between two turns.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    // Up to this number, a whole turn costs little more than one of the devices with news.
    private const int FewDevices = 64;

    private bool _isTurnWanted = true;

    /// <summary>Called when a message must be published at once.</summary>
    public Action Hurry { get; set; } = static () => { };

    /// <summary>The receipts that wait for a turn. Use it only under the lock.</summary>
    public HeldReceipts Receipts { get; } = new();

    /// <summary>Delays the turn during a backlog. Use it only under the lock.</summary>
    public BacklogWait Backlog { get; } = new();

    /// <summary>The time until a whole turn is due; zero if it is due now. Until then, <see cref="TakeFresh"/> is enough.</summary>
    public TimeSpan UntilTurn
    {
        get
        {
            lock (gate)
            {
                var left = deviceTurns.TakenAt + Interval - clock.Now;
                return _isTurnWanted || devices.All.Count <= FewDevices || left < TimeSpan.Zero ? TimeSpan.Zero : left;
            }
        }
    }

    /// <summary>True if a command or an impairment waits for a whole turn.</summary>
    public bool IsTurnWanted => Volatile.Read(ref _isTurnWanted);

    /// <inheritdoc cref="BacklogWait.Left"/>
    public TimeSpan UntilSettled
    {
        get
        {
            lock (gate)
            {
                return Backlog.Left(clock.Now);
            }
        }
    }

    /// <summary>The time since the last whole turn began. Only the loop of the turns may read it.</summary>
    public TimeSpan SinceTurn => clock.Now - deviceTurns.TakenAt;

    /// <summary>Announces all devices again, because a receiver may have lost the announcements.</summary>
    public void AnnounceAgain()
    {
        lock (gate)
        {
            posts.AnnounceAgain(devices.All);
        }

        HurryAll();
    }

    /// <summary>Excludes the time since the last turn from silence, because the agent could not listen.</summary>
    /// <param name="quiet">Time since the last byte of a connection that has ended. It does not count either.</param>
    public void Excuse(TimeSpan quiet = default)
    {
        lock (gate)
        {
            deviceTurns.ExcuseSince(clock.Now - quiet);
            deviceTurns.Excuse(clock.Now);
        }
    }

    /// <inheritdoc cref="DeviceTurns.WaitsForBroker"/>
    /// <param name="quiet">Time since the broker's last byte.</param>
    public bool WaitsForBroker(TimeSpan quiet)
    {
        lock (gate)
        {
            var now = clock.Now;
            return deviceTurns.WaitsForBroker(now, now - quiet);
        }
    }

    /// <summary>Returns the state that must be stored now, and the messages to publish after that.</summary>
    /// <param name="isEnding">True to store the state of all devices and publish nothing more.</param>
    public LiveOutput TakeDue(bool isEnding = false)
    {
        lock (gate)
        {
            _isTurnWanted = false;
            return Complete(deviceTurns.Take(clock.Now, clock.Utc, isEnding), isEnding);
        }
    }

    /// <summary>Takes a turn of a backlog. It stores and publishes only the devices with news.</summary>
    public LiveOutput TakeBacklog()
    {
        lock (gate)
        {
            return Complete(deviceTurns.Take(clock.Now, clock.Utc, isLast: false, isBacklog: true), isEnding: false);
        }
    }

    /// <inheritdoc cref="DeviceTurns.TakeFresh"/>
    public LiveOutput TakeFresh()
    {
        lock (gate)
        {
            return Complete(deviceTurns.TakeFresh(clock.Now, clock.Utc), isEnding: false);
        }
    }

    /// <summary>Acknowledges the readings whose alarms a turn has stored.</summary>
    public void Acknowledge(ReceiptStep step)
    {
        List<Receipt> released;
        lock (gate)
        {
            released = Receipts.Release(step);
        }

        released.ForEach(static receipt => receipt.Send());
    }

    /// <summary>Asks for a whole turn at once.</summary>
    public void HurryAll()
    {
        lock (gate)
        {
            _isTurnWanted = true;
        }

        Hurry();
    }

    private LiveOutput Complete(LiveOutput output, bool isEnding)
    {
        Backlog.NoteTurn();
        return classPosts.MoveTo(Receipts.Take(isEnding) is { } step ? output with { Receipts = step } : output);
    }
}
