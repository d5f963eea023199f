using FlameEdge.Live.Classifying;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Live.Devices;

/// <summary>Changes and judges the model of a monitor while windows arrive. Thread-safe.</summary>
/// <param name="gate">Guards the model and the devices.</param>
/// <param name="posts">Announces the devices again when the model's outputs change.</param>
/// <param name="clock">The monitor's clock.</param>
internal sealed class ModelSlot(Lock gate, ModelInUse model, WatchedDevices devices, DevicePosts posts, Func<TimeSpan> clock)
{
    private MediaTrial? _trial;

    /// <summary>True if the model is new, or rows may have been held out since it was scored.</summary>
    public bool IsUnjudged
    {
        get
        {
            lock (gate)
            {
                return model.IsUnjudged;
            }
        }
    }

    /// <summary>The trial of a model of pictures or clips; null for none.</summary>
    public MediaTrial? Trial => Volatile.Read(ref _trial);

    /// <summary>Shows pictures or clips to this trial from now on; null for none. The previous trial is disposed.</summary>
    public void Try(MediaTrial? trial) => Interlocked.Exchange(ref _trial, trial)?.Dispose();

    /// <summary>Classifies windows with this model from now on; null for none. The previous model is disposed.</summary>
    public void Use(IWindowClassifier? classifier)
    {
        lock (gate)
        {
            model.Use(classifier);
            if (classifier is not null && posts.Learn(ModelOutputs.Of(classifier)))
            {
                posts.AnnounceAgain(devices.All);
            }

            foreach (var device in devices.WakeAll())
            {
                device.Windows.Use(model.Numbers, clock());
                device.Windows.NameLast(model);
            }
        }
    }

    /// <summary>Scores the model on held-out rows to find its confidence threshold.</summary>
    public void Judge(IReadOnlyList<LabelledRow> heldAside)
    {
        lock (gate)
        {
            model.Judge(heldAside);
        }
    }
}
