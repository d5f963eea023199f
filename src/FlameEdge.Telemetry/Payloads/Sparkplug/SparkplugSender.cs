namespace FlameEdge.Telemetry.Payloads.Sparkplug;

/// <summary>The state of one Sparkplug node or device. It keeps only those metrics of the birth that the dataset reads.</summary>
/// <param name="topic">One of its topics.</param>
/// <param name="wanted">The names that the dataset reads, and those of the templates around them.</param>
internal sealed class SparkplugSender(SparkplugTopic topic, HashSet<string> wanted)
{
    private readonly Dictionary<ulong, string> _names = [];
    private readonly Dictionary<string, BornMetric> _born = new(StringComparer.Ordinal);
    private (ulong Least, ulong Most) _aliases = (ulong.MaxValue, 0);

    /// <summary>One of its topics.</summary>
    public SparkplugTopic Topic => topic;

    /// <summary>For a node: whether the agent has received all of its messages since its birth.</summary>
    public SparkplugSession Session { get; } = new();

    /// <summary>The class that it sent last. Like every metric, it is sent only when it changes.</summary>
    public string? Label { get; set; }

    /// <summary>True if the agent has seen its birth.</summary>
    public bool IsBorn { get; private set; }

    /// <summary>True if its birth had a metric that the dataset reads.</summary>
    public bool HasWanted => _born.Count > 0;

    /// <summary>True if its birth had an alias for a metric that the dataset reads.</summary>
    public bool HasAliases => _names.Count > 0;

    /// <summary>True if it has sent a metric that the dataset reads, with or without a birth.</summary>
    public bool HasSentWanted { get; set; }

    /// <summary>The <see cref="SparkplugSession.Breaks"/> of its node at its birth; null if this run has not received the birth.</summary>
    public long? BreaksAtBirth { get; set; }

    /// <summary>The breaks at its last present value of a field. After a later break, the agent may have missed a change.</summary>
    public long BreaksAtValue { get; set; }

    /// <summary>Why its data needs a new birth. A birth or a death ends the need.</summary>
    public BirthNeed Need { get; set; }

    /// <summary>Sets the need, unless it has a more serious one.</summary>
    public void Raise(BirthNeed need) => Need = need > Need ? need : Need;

    /// <summary>Stores the aliases and types of a birth message.</summary>
    public void Learn(SparkplugMessage birth)
    {
        Forget();
        IsBorn = true;
        foreach (var (name, metric) in Named(birth.Metrics))
        {
            if (metric.Alias is { } any)
            {
                _aliases = (Math.Min(_aliases.Least, any), Math.Max(_aliases.Most, any));
            }

            Keep(name, new(metric.Alias, metric.Type, metric.Holder));
        }
    }

    /// <summary>Forgets the birth, because its aliases may now refer to other metrics.</summary>
    public void Forget()
    {
        _names.Clear();
        _born.Clear();
        _aliases = (ulong.MaxValue, 0);
        IsBorn = false;
        BreaksAtBirth = null;
        Label = null;
    }

    /// <summary>All metrics, including template members as <c>template/member</c>. The name is null if it is unknown.</summary>
    public IEnumerable<(string? Name, SparkplugMetric Metric)> Named(List<SparkplugMetric> metrics) => Named(metrics, string.Empty);

    /// <summary>True for a metric without a name whose alias was in no birth that the agent has seen.</summary>
    public bool IsUnknown(SparkplugMetric metric) =>
        metric is { Name: null, Alias: { } alias } && (alias < _aliases.Least || alias > _aliases.Most);

    /// <summary>The metric's own type, or else the type from its birth.</summary>
    public SparkplugMetric.Types TypeOf(string name, SparkplugMetric metric) =>
        metric.Type == SparkplugMetric.Types.Unknown ? _born.GetValueOrDefault(name).Type : metric.Type;

    /// <summary>The alias of the first metric that contradicts the known birth; null if all metrics fit.</summary>
    public ulong? Misfit(List<SparkplugMetric> metrics) =>
        IsBorn ? Named(metrics).FirstOrDefault(named => !Fits(named.Name, named.Metric)).Metric?.Alias : null;

    /// <summary>Writes what is known of its birth.</summary>
    public void Write(BinaryWriter writer)
    {
        writer.Write(IsBorn);
        writer.Write(Label ?? string.Empty);
        writer.Write(_aliases.Least);
        writer.Write(_aliases.Most);
        writer.Write(_born.Count);
        foreach (var (name, metric) in _born)
        {
            writer.Write(name);
            writer.WriteOptional(metric.Alias);
            writer.Write((uint)metric.Type);
            writer.Write((int)metric.Holder);
        }
    }

    /// <summary>Restores a stored birth, which may have been written for other fields.</summary>
    public void Restore(BinaryReader reader)
    {
        (IsBorn, Label, _aliases) = (reader.ReadBoolean(), reader.ReadOptionalText(), (reader.ReadUInt64(), reader.ReadUInt64()));
        for (var left = reader.ReadCount(); left > 0; left--)
        {
            var name = reader.ReadString();
            Keep(name, new(reader.ReadOptional(), (SparkplugMetric.Types)reader.ReadUInt32(), (SparkplugMetric.Holders)reader.ReadInt32()));
        }
    }

    private void Keep(string? name, BornMetric metric)
    {
        if (name is not null && wanted.Contains(name) && _born.TryAdd(name, metric) && metric.Alias is { } alias)
        {
            _names[alias] = name;
        }
    }

    private bool Fits(string? name, SparkplugMetric metric)
    {
        if (metric.Alias is not { } alias)
        {
            return true;
        }

        return name is not null && _born.TryGetValue(name, out var born)
            ? born.Fits(metric)
            : !IsUnknown(metric) && !_names.ContainsKey(alias);
    }

    private IEnumerable<(string? Name, SparkplugMetric Metric)> Named(List<SparkplugMetric> metrics, string? start)
    {
        foreach (var metric in metrics)
        {
            var name = metric.Name is { } own && start?.Length + own.Length <= TelemetryChecks.LongestName ? start + own : null;
            name ??= metric is { Name: null, Alias: { } alias } ? _names.GetValueOrDefault(alias) : null;
            yield return (name, metric);
            foreach (var member in metric.Members is { } members ? Named(members, name is null ? null : $"{name}/") : [])
            {
                if (member.Metric.Time == 0)
                {
                    member.Metric.Time = metric.Time;
                }

                member.Metric.IsHistorical |= metric.IsHistorical;
                yield return member;
            }
        }
    }
}
