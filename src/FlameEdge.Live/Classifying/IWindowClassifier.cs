namespace FlameEdge.Live.Classifying;

/// <summary>A model that names the class of a window. Not thread-safe.</summary>
internal interface IWindowClassifier : IDisposable
{
    /// <summary>The classes that it knows.</summary>
    IReadOnlyList<string> Classes { get; }

    /// <summary>True if each device scaled its own data for this model. The model then needs windows of this device first.</summary>
    bool NeedsScale => false;

    /// <summary>Computes the scale from a device's windows.</summary>
    void ScaleBy(IReadOnlyList<float[]> windows)
    {
        // Most models have their own scale.
    }

    /// <summary>How many times the probability of a class counts when the model names a class. It is above 1 for a rare one.</summary>
    double WeightOf(string name) => 1;

    /// <summary>The named class and its probability; null if the window lacks a value that the class depends on.</summary>
    (string Class, double Confidence)? Classify(ReadOnlySpan<float> window);
}

/// <summary>Opens a model for live windows.</summary>
/// <param name="content">The bytes of its file.</param>
/// <param name="name">The model's name in error messages.</param>
/// <param name="values">The names of a window's values.</param>
/// <param name="classes">The classes of the dataset, for a model that does not name its own.</param>
/// <exception cref="Diagnostics.ModelMismatchException">The bytes are not a model, or the model takes other values.</exception>
internal delegate IWindowClassifier OpenClassifier(
    byte[] content,
    string name,
    IReadOnlyList<string> values,
    IReadOnlyList<string> classes
);
