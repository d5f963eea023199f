using FlameEdge.Diagnostics;
using FlameEdge.Models.Loops;
using FlameEdge.Tasklets;

namespace FlameEdge.Federated.Training;

/// <summary>Finds the keys of <c>training</c> that a job sets and an own loop never reads.</summary>
internal sealed class UnreadSettings(RoleContext context)
{
    // A loop may read a setting only after a round of warm-up. A long job should still warn early.
    private const int RoundsBeforeWarning = 3;

    private RoundSettings _read;
    private RoundSettings _readAgain;
    private int _rounds;

    /// <summary>True in the round after which a warning need not wait for the job's end.</summary>
    public bool IsDue => _rounds == RoundsBeforeWarning;

    /// <summary>Records what the loop has read in a round; null if that is unknown.</summary>
    public void Add(RoundSettings? read)
    {
        if (read is not { } settings)
        {
            return;
        }

        _read |= settings;
        _readAgain |= _rounds > 0 ? settings : RoundSettings.None;
        _rounds++;
    }

    /// <summary>The warning; null if the loop has read all keys that are set, or has trained no round.</summary>
    public string? Warning()
    {
        // A loop that takes the rate only for its first round misses the decay.
        (string Key, bool IsRead)[] settings =
        [
            ("learningRate", _read.HasFlag(RoundSettings.LearningRate)),
            ("learningRateDecay", (_rounds > 1 ? _readAgain : _read).HasFlag(RoundSettings.LearningRate)),
            ("epochs", _read.HasFlag(RoundSettings.Epochs)),
            ("batchSize", _read.HasFlag(RoundSettings.BatchSize)),
        ];
        var keys = settings.Where(setting => !setting.IsRead && IsSet(setting.Key)).Select(static one => $"training.{one.Key}").ToList();
        return _rounds > 0 && keys.Count > 0
            ? $"the job sets {ShortList.Of(keys, settings.Length)}, which the loop has not read, so this has no effect. "
                + "Use the round's values in each round, or remove these keys"
            : null;
    }

    private bool IsSet(string key) =>
        context.Job.TrainingKeys.Contains(key, StringComparer.Ordinal) || context.Role.Settings.ContainsKey(key);
}
