using FlameEdge.Models.Description;

namespace FlameEdge.Live.Classifying;

/// <summary>A model that knows the windows it has learned from.</summary>
internal interface IWindowedModel
{
    /// <summary>
    /// The windows that the model has learned from; null if it has learned from plain rows, or from windows of a fixed duration.
    /// </summary>
    DescribedWindow? Window { get; }
}
