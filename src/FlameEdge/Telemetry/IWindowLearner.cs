namespace FlameEdge.Telemetry;

/// <summary>Learns from a telemetry dataset while it is collected, and names the class of each window. Called from the collecting loop: quick, and never throws.</summary>
/// <remarks>A device is named by its topic's level. Null stands for a stored window whose device is not known.</remarks>
internal interface IWindowLearner
{
    /// <summary>The job whose worker learns.</summary>
    string Job { get; }

    /// <summary>The classes that it can name.</summary>
    IReadOnlyList<string> Classes { get; }

    /// <summary>How well it does; null before the first label.</summary>
    LearnerFigures? Figures { get; }

    /// <summary>What the numbers of a window stand for from here on.</summary>
    void Begin(RowForm form);

    /// <summary>A window is complete, whatever it shows.</summary>
    void See(string device, float[] window);

    /// <summary>What it makes of a window; null where it cannot tell.</summary>
    NamedClass? Name(string? device, ReadOnlySpan<float> window);

    /// <summary>The class of a window is known.</summary>
    void Learn(string? device, float[] window, string name);

    /// <summary>Takes all answers that are stored, the oldest first, and learns those that are new.</summary>
    void Learn(IReadOnlyList<AnsweredWindows> answers);

    /// <summary>Takes the dataset's classes, also those without a row.</summary>
    void AddClasses(IReadOnlyList<string> names)
    {
        // Other learners meet a class with its first row.
    }

    /// <summary>Takes a device's usual windows, the oldest first, in the place of those before; null forgets the device.</summary>
    void SetUsual(string device, IReadOnlyList<UsualWindow>? windows)
    {
        // Only relative specialists need them.
    }

    /// <summary>Takes what people have answered about a class in these windows of a device.</summary>
    void Judge(string device, string name, ClassJudgement judgement, IReadOnlyList<float[]> windows)
    {
        // As above.
    }
}
