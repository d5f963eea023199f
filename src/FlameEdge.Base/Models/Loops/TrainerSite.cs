using System.Text.Json;

namespace FlameEdge.Models.Loops;

/// <summary>The data and settings of one worker that trains with your loop.</summary>
/// <param name="Data">The full path of its dataset; null if the dataset has no path.</param>
public sealed record TrainerSite(string? Data)
{
    /// <summary>The job's <c>model.settings</c>: texts, numbers and booleans. Check them, because the job's author writes them.</summary>
    public IReadOnlyDictionary<string, JsonElement> Settings { get; init; } = new Dictionary<string, JsonElement>(StringComparer.Ordinal);
}
