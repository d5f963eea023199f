namespace FlameEdge.Federated.Agreement;

/// <summary>The answer to data reports.</summary>
/// <param name="Description">The common description as it was merged; empty if each device goes by its own file.</param>
/// <param name="Refused">Datasets that cannot take part, with the reason.</param>
internal sealed record DataAnswer(byte[] Description, IReadOnlyDictionary<string, string> Refused)
{
    /// <summary>Each device goes by its own file.</summary>
    public static DataAnswer Own { get; } = new([], new Dictionary<string, string>(StringComparer.Ordinal));
}
