using System.Text.Json.Serialization;

namespace FlameEdge.Live.Questions;

/// <summary>An unanswered question with its window.</summary>
/// <param name="Text">The question as it is published.</param>
/// <param name="Window">The window's values; NaN if one is missing.</param>
[JsonNumberHandling(JsonNumberHandling.AllowNamedFloatingPointLiterals)]
internal sealed record OpenQuestion(LiveQuestion Text, float[] Window)
{
    /// <summary>The end of the time that the question is about; null if it is about one window.</summary>
    public DateTimeOffset? Until { get; init; }
}
