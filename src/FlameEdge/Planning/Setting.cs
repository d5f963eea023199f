namespace FlameEdge.Planning;

/// <summary>A value for a key of a job, which the planner suggests. <see cref="Remedies"/> words it as an option or as C#.</summary>
/// <param name="Key">The key's path, such as <c>optimizer.kind</c>.</param>
/// <param name="Values">The value, or the items of a list.</param>
internal sealed record Setting(string Key, params IReadOnlyList<string> Values)
{
    private const string DatasetPath = $"datasets.{JobOutline.Dataset}.";

    /// <summary>The key within the job's dataset, such as <c>ignore</c>; null for another key.</summary>
    public string? DatasetKey => Key.StartsWith(DatasetPath, StringComparison.Ordinal) ? Key[DatasetPath.Length..] : null;

    /// <summary>A setting of the job's dataset.</summary>
    public static Setting OfDataset(string key, params IReadOnlyList<string> values) => new(DatasetPath + key, values);
}
