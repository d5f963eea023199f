using FlameEdge.Live.History;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Media;

namespace FlameEdge.Live.Devices;

/// <summary>Passes each picture or clip to the model, to its device and to a model on trial. Thread-safe.</summary>
/// <param name="gate">Guards the devices.</param>
internal sealed class MediaIntake(
    Lock gate,
    MonitorRules terms,
    MonitorClock clock,
    BlindSpots blind,
    DeviceTurns deviceTurns,
    MonitorTurns turns,
    ModelInUse model,
    ModelSlot slot,
    ClassPosts classPosts,
    RecentWindows recent
)
{
    /// <param name="level">The device's topic level.</param>
    public void Take(string device, string level, MediaMessage media)
    {
        // A network may take long, and the alarms of all datasets wait while a turn waits for the lock.
        var (named, why) = model.ClassOf(media, level);
        (string Level, HistoryRow Row)? taken = null;
        lock (gate)
        {
            var utc = clock.Utc;
            if (blind.Admit(device, clock.Now, utc) is not { } sender)
            {
                return;
            }

            if (sender.Windows.Take(media.Summary, named, model, clock.Now, utc) is { } row)
            {
                taken = (sender.Level, row);
                sender.Record.TakeSummary(row);
                foreach (var values in media.Rows)
                {
                    recent.Add(sender.Level, row with { Values = values }, clock.Now);
                }
            }

            if (terms.Model is not null)
            {
                classPosts.Add(sender.Level, media, named, why, utc);
            }

            deviceTurns.TickAtOnce(sender, clock.Now, utc);
        }

        turns.Hurry();
        if (named is { Class: var old } && taken is { } kept)
        {
            slot.Trial?.Take(kept.Level, kept.Row, media, old);
        }
    }
}
