namespace FlameEdge.Telemetry.Payloads.Sparkplug;

/// <summary>What is known of one Sparkplug node or device. Of its birth, only the metrics that the dataset reads are kept.</summary>
/// <param name="topic">One of its topics.</param>
/// <param name="wanted">The names that the dataset reads, and those of the templates around them.</param>
internal sealed class SparkplugSender(SparkplugTopic topic, HashSet<string> wanted)
{
    private readonly Dictionary<ulong, string> _names = [];
    private readonly Dictionary<string, SparkplugMetric.Types> _types = new(StringComparer.Ordinal);
    private (ulong Least, ulong Most) _aliases = (ulong.MaxValue, 0);

    /// <summary>One of its topics.</summary>
    public SparkplugTopic Topic => topic;

    /// <summary>The number <c>bdSeq</c> of a node's birth; null if it is not known.</summary>
    public ulong? Session { get; private set; }

    /// <summary>The class that it sent last. Like every metric, it is sent only when it changes.</summary>
    public string? Label { get; set; }

    /// <summary>True if the agent has seen its birth.</summary>
    public bool IsBorn { get; private set; }

    /// <summary>True if its birth had a metric that the dataset reads.</summary>
    public bool HasWanted => _types.Count > 0;

    /// <summary>The number <c>bdSeq</c> of a node's birth or death; null for none.</summary>
    public static ulong? SessionOf(SparkplugMessage message) => message.Metrics.Find(static metric => metric.Name == "bdSeq")?.Bits;

    /// <summary>Takes the aliases and types of a birth.</summary>
    public void Learn(SparkplugMessage birth)
    {
        Forget();
        IsBorn = true;
        Session = SessionOf(birth);
        foreach (var (name, metric) in Named(birth.Metrics))
        {
            _aliases = metric.Alias is { } any ? (Math.Min(_aliases.Least, any), Math.Max(_aliases.Most, any)) : _aliases;
            if (name is not null && wanted.Contains(name) && _types.TryAdd(name, metric.Type) && metric.Alias is { } alias)
            {
                _names[alias] = name;
            }
        }
    }

    /// <summary>Forgets the birth: its aliases may mean other metrics from here on.</summary>
    public void Forget()
    {
        _names.Clear();
        _types.Clear();
        _aliases = (ulong.MaxValue, 0);
        IsBorn = false;
        Label = null;
    }

    /// <summary>All metrics, also those in templates, as <c>template/member</c>. The name is null where it is not known.</summary>
    public IEnumerable<(string? Name, SparkplugMetric Metric)> Named(List<SparkplugMetric> metrics) => Named(metrics, string.Empty);

    /// <summary>True for a metric without a name whose alias was in no birth that the agent has seen.</summary>
    public bool IsUnknown(SparkplugMetric metric) =>
        metric is { Name: null, Alias: { } alias } && (alias < _aliases.Least || alias > _aliases.Most);

    /// <summary>The type of a metric, by itself or by its birth.</summary>
    public SparkplugMetric.Types TypeOf(string name, SparkplugMetric metric) =>
        metric.Type == SparkplugMetric.Types.Unknown ? _types.GetValueOrDefault(name) : metric.Type;

    private IEnumerable<(string? Name, SparkplugMetric Metric)> Named(List<SparkplugMetric> metrics, string? start)
    {
        foreach (var metric in metrics)
        {
            var name = metric.Name is { } own && start?.Length + own.Length <= TelemetryChecks.LongestName ? start + own : null;
            name ??= metric is { Name: null, Alias: { } alias } ? _names.GetValueOrDefault(alias) : null;
            yield return (name, metric);
            foreach (var member in metric.Members is { } members ? Named(members, name is null ? null : $"{name}/") : [])
            {
                member.Metric.Time = member.Metric.Time == 0 ? metric.Time : member.Metric.Time;
                yield return member;
            }
        }
    }
}
