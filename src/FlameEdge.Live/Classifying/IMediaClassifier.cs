using FlameEdge.Telemetry.Media;

namespace FlameEdge.Live.Classifying;

/// <summary>A model that names the class of a whole picture or clip. It resizes or cuts the message as its job did.</summary>
internal interface IMediaClassifier
{
    /// <summary>False for a network of pixels or raw samples, which has no class for a stored row.</summary>
    bool TakesRows => true;

    /// <summary>The named class and its probability; null if the model has no answer.</summary>
    /// <exception cref="Diagnostics.ModelMismatchException">The model cannot take this message.</exception>
    (string Class, double Confidence)? Classify(MediaMessage media);
}
