using FlameEdge.Models.Description;

namespace FlameEdge.Live.Classifying;

/// <summary>A model that knows the windows it has learned from.</summary>
internal interface IWindowedModel
{
    /// <summary>These windows; null if it has learned from plain rows, or from windows by time.</summary>
    DescribedWindow? Window { get; }
}
