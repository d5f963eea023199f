using FlameEdge.Diagnostics;

namespace FlameEdge.Live.Classifying;

/// <summary>The source of a monitor's model. It has one caller.</summary>
internal interface IModelWatch
{
    /// <summary>True if the last check has found that the model in use was taken back. It must go even if no other is ready.</summary>
    bool HasLeftModel => false;

    /// <summary>Returns a new model to use from now on; null if nothing has changed.</summary>
    /// <exception cref="ModelMismatchException">The new model cannot be used. The current one stays.</exception>
    Task<IWindowClassifier?> PollAsync(CancellationToken cancellationToken);

    /// <summary>Makes the next check return the last model again, because it could not be used yet.</summary>
    void Again();

    /// <summary>Adds this source's details to the published description of the model.</summary>
    LiveModel Describe(LiveModel description) => description;
}
