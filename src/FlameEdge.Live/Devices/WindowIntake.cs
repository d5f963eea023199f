using FlameEdge.Live.Classifying;
using FlameEdge.Live.Devices.Vibration;
using FlameEdge.Live.History;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Passes each window of numbers to the model, to its device and to the history. Thread-safe.</summary>
/// <param name="gate">Guards the model and the devices.</param>
internal sealed class WindowIntake(
    Lock gate,
    MonitorRules terms,
    MonitorClock clock,
    WatchedDevices devices,
    BlindSpots blind,
    DeviceTurns deviceTurns,
    MonitorTurns turns,
    RuleIntake rules,
    ModelInUse model,
    Questioner questions,
    RecentWindows recent
)
{
    private readonly BurstPlaces _bursts = new(terms.Fields.Count);

    /// <inheritdoc cref="IWindowObserver.TakeUnfinished"/>
    public void TakeUnfinished(string device, UnfinishedWindow window)
    {
        lock (gate)
        {
            if (!terms.IsReplayed && devices.Named(device) is { IsPaused: false } sender)
            {
                sender.Record.TakeUnfinished(window, terms.Values.Count, clock.Utc, recent, clock.Now);
            }
        }
    }

    /// <inheritdoc cref="IWindowObserver.TakeEarlier"/>
    public void TakeEarlier(string device, float[] features, double[] values, WindowOrigin origin)
    {
        lock (gate)
        {
            if (blind.Admit(device, clock.Now, clock.Utc) is not { } sender)
            {
                return;
            }

            if (!origin.IsLate)
            {
                rules.CheckLimits(sender, features);
            }

            if (sender.Windows.TakeEarlier(terms.Join(features, values), clock.Utc) is { } row)
            {
                sender.Record.TakeLate(row, origin, recent, clock.Now);
            }
        }
    }

    /// <inheritdoc cref="IWindowObserver.NoteBurst"/>
    public void NoteBurst(string device, double[][] window)
    {
        if (terms.Vibration is not null)
        {
            lock (gate)
            {
                devices.Named(device)?.Bearing?.Take(window, _bursts, clock.Utc);
            }
        }
    }

    public void Take(string device, float[] features, double[] values, float[] samples, WindowOrigin origin)
    {
        features = terms.Join(features, values);
        lock (gate)
        {
            var utc = clock.Utc;
            var now = clock.Now;
            if (blind.Admit(device, now, utc) is { } sender && sender.Windows.Visible(features) is { } window)
            {
                var raw = terms.Raw is { } inputs ? RawOf(inputs, samples, values, window) : null;
                var named = model.ClassOf(window, sender.Level, raw);
                named = sender.Bearing is { } bearing ? bearing.Checked(named) : named;
                rules.CheckLimits(sender, window);
                sender.Windows.Use(model.Numbers, now);
                if (sender.Windows.Take(window, named, model, now, utc, raw) is { } row)
                {
                    // The clock of a replay follows its rows.
                    sender.Record.Take(row, terms.IsReplayed ? origin with { Seconds = null } : origin, recent, now);
                }

                questions.Offer(sender, window, named, model.AnswerClasses(terms), utc);
                deviceTurns.Note(sender);
            }
        }

        turns.Hurry();
    }

    private float[]? RawOf(RawInputs inputs, float[] samples, double[] values, float[] window) =>
        inputs.Join(samples, values, field => samples.Length > 0 && !float.IsNaN(window[field * terms.ValuesOfField]));
}
