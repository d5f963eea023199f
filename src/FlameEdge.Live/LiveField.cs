namespace FlameEdge.Live;

/// <summary>How people see a field or a state.</summary>
/// <param name="Name">The name to show. Missing if it is the field's own.</param>
/// <param name="Unit">The unit. Missing if it is not known.</param>
public sealed record LiveField(string? Name = null, string? Unit = null)
{
    /// <summary>The values in this message that belong to the field, such as <c>oil mean</c>.</summary>
    public IReadOnlyList<string>? Values { get; init; }

    /// <summary>A copy that takes what it lacks from another one.</summary>
    internal LiveField Or(LiveField? other) => new(Name ?? other?.Name, Unit ?? other?.Unit);
}
