namespace FlameEdge.Data.Samples;

/// <summary>Whether samples need labels.</summary>
internal enum SampleUse
{
    /// <summary>A job learns from the labels.</summary>
    Labelled,

    /// <summary>An autoencoder reads no labels, and all samples.</summary>
    Unlabelled,

    /// <summary>An autoencoder reads no labels, and only the classes of a folder such as <c>train</c>.</summary>
    Usual,

    /// <summary>A prediction is scored if the samples have labels.</summary>
    Predicted,
}
