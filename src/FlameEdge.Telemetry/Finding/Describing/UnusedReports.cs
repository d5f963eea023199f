namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>Collects the descriptions and reports of senders that are not read, with one sentence for each reason.</summary>
internal sealed class UnusedReports
{
    /// <summary>The reason for a topic that the user has not named.</summary>
    public const string Outside = "it is outside your topic filters; add a filter for it";

    private readonly OrderedDictionary<(string Kind, string Why), SortedSet<string>> _topics = [];

    /// <summary>The sentences.</summary>
    public IEnumerable<string> Notes =>
        _topics.Select(static one => $"The {one.Key.Kind} on {FirstOf(one.Value)} is not read, because {one.Key.Why}.");

    /// <summary>Adds a report.</summary>
    /// <param name="kind">Its name in the sentence, such as <c>availability report</c>.</param>
    public void Add(string kind, string topic, string why) =>
        (_topics.GetValueOrDefault((kind, why)) ?? (_topics[(kind, why)] = new(StringComparer.Ordinal))).Add(topic);

    private static string FirstOf(SortedSet<string> topics) =>
        ReceivedText.QuoteWhole(topics.First()) + (topics.Count > 1 ? $" (and on {topics.Count - 1} more)" : string.Empty);
}
