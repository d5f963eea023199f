namespace FlameEdge.Telemetry;

/// <summary>Learns from a telemetry dataset while it is collected, and classifies each window.</summary>
/// <remarks>
/// The collecting loop calls it, so methods must be quick and must not throw. A device is named by its topic level, or null for a stored
/// window of an unknown device.
/// </remarks>
internal interface IWindowLearner
{
    /// <summary>The job whose worker learns.</summary>
    string Job { get; }

    /// <summary>The classes that the learner can predict.</summary>
    IReadOnlyList<string> Classes { get; }

    /// <summary>The learner's scores; null before the first label.</summary>
    LearnerFigures? Figures { get; }

    /// <summary>Sets the meaning of the values of later windows.</summary>
    void Begin(RowForm form);

    /// <summary>Receives each complete window, labelled or not.</summary>
    void See(string device, float[] window);

    /// <summary>Predicts the class of a window; null if it cannot.</summary>
    NamedClass? Name(string? device, ReadOnlySpan<float> window);

    /// <summary>Learns from a window whose class is known.</summary>
    void Learn(string? device, float[] window, string name);

    /// <summary>Takes all answers that are stored, the oldest first, and learns those that are new.</summary>
    void Learn(IReadOnlyList<AnsweredWindows> answers);

    /// <summary>Takes the dataset's classes, also those without a row.</summary>
    void AddClasses(IReadOnlyList<string> names)
    {
        // By default, a learner adds a class when its first row arrives.
    }

    /// <summary>Takes what people have corrected. The call comes before that with the answers.</summary>
    void Correct(LabelCorrections corrections)
    {
        // Only a live site can forget a class.
    }

    /// <summary>False if the learner has lost all that it knew of a class, so that no window will show it.</summary>
    bool MayName(string name) => true;

    /// <summary>Replaces a device's usual windows, which come oldest first. Null removes the device.</summary>
    void SetUsual(string device, IReadOnlyList<UsualWindow>? windows)
    {
        // Only relative specialists need them.
    }

    /// <summary>Replaces the races that the labelled faults had, by class.</summary>
    void SetRaces(IReadOnlyDictionary<string, Race> races)
    {
        // Only relative specialists pass them on.
    }

    /// <summary>Receives people's answer about a class in these windows of a device.</summary>
    void Judge(string device, string name, ClassJudgement judgement, IReadOnlyList<float[]> windows)
    {
        // Only relative specialists need these answers.
    }
}
