namespace FlameEdge.Federated.Agreement;

/// <summary>The answer to data reports.</summary>
/// <param name="Description">The merged common description; empty if each agent uses only its own file.</param>
/// <param name="Refused">Datasets that cannot take part, with the reason.</param>
internal sealed record DataAnswer(byte[] Description, IReadOnlyDictionary<string, string> Refused)
{
    /// <summary>The answer without a common description: each agent uses only its own file.</summary>
    public static DataAnswer Own { get; } = new([], new Dictionary<string, string>(StringComparer.Ordinal));
}
