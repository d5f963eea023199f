using System.Text.Json.Nodes;
using FlameEdge.Cli.Searching;
using FlameEdge.Telemetry.Finding;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Watching.Fields;

/// <summary>Finds the fields that a dataset could read too, by trying them on the messages of the search.</summary>
/// <param name="whole">The proposal for an agent without datasets.</param>
internal sealed class UnreadFields(List<SurveyedTopic> topics, Proposal whole)
{
    /// <summary>The maximum number of names that are tried for one dataset, while a person waits for the page.</summary>
    public const int MaxNames = 500;

    private const int MessagesTried = 500;

    private readonly ILookup<string, string> _reasons = whole.LeftOut.ToLookup(
        static one => one.What,
        static one => one.Why,
        StringComparer.Ordinal
    );
    private readonly List<DatasetItem> _proposed = [.. whole.Datasets.Select(static one => new DatasetItem(one.Telemetry, one.Monitor))];

    /// <summary>True if a dataset had more than <see cref="MaxNames"/> names to try.</summary>
    public bool IsCut { get; private set; }

    public List<UnreadField> Of(DatasetItem dataset)
    {
        var known = dataset.Fields;
        var places = InMessages(dataset).Concat(OnSiblings(dataset)).Where(place => !known.Contains(place.Name)).ToList();
        IsCut |= places.Count > MaxNames;
        return [.. places.Take(MaxNames).Select(place => Try(dataset, place)).OfType<UnreadField>()];
    }

    private static DatasetItem With(DatasetItem dataset, Place place, string[] lists)
    {
        var copy = dataset.Copy();
        Array.ForEach(lists, list => (copy.Telemetry[list] ??= new JsonArray()).AsArray().Add((JsonNode)place.Name));
        if (place.Filter is not null)
        {
            (copy.Telemetry["topics"] ??= new JsonObject())[place.Name] = place.Filter;
        }

        return copy;
    }

    private static bool Reads(DatasetItem dataset, Place place) =>
        new DatasetDraft(dataset.Telemetry).Refusal() is null
        && new DatasetTrial(dataset.Settings, place.Topics).Topics.Exists(topic => topic.Fields.Contains(place.Name));

    private IEnumerable<Place> InMessages(DatasetItem dataset)
    {
        var own = dataset.Settings.Filter is [_, ..] filter ? Matching(filter) : [];
        return _reasons
            .Select(static reason => reason.Key)
            .Concat(_proposed.SelectMany(static one => one.Fields))
            .Except(topics.Select(static topic => topic.Name), StringComparer.Ordinal)
            .Where(_ => own.Count > 0)
            .Select(name => new Place(name, null, own));
    }

    // A plain value has a topic of its own, which differs from that of another field in one level.
    private IEnumerable<Place> OnSiblings(DatasetItem dataset)
    {
        var settings = dataset.Settings;
        var patterns =
            from own in settings.Topics
            let levels = own.Value.Split('/')
            let named = Array.LastIndexOf(levels, own.Key)
            let at = named < 0 ? levels.Length - 1 : named
            select (At: at, Filter: Replaced(own.Value, at, "+"));
        return from pattern in patterns.Distinct()
            from siblings in Matching(pattern.Filter).GroupBy(topic => topic.Name.Split('/')[pattern.At], StringComparer.Ordinal)
            let filter = Replaced(pattern.Filter, pattern.At, siblings.Key)
            where !settings.Topics.Values.Any(read => TopicFilter.Covers(read, filter))
            select new Place(siblings.Key, filter, [.. siblings]);
    }

    private static string Replaced(string filter, int level, string name) =>
        string.Join('/', filter.Split('/').Select((text, at) => at == level ? name : text));

    private List<SurveyedTopic> Matching(string filter)
    {
        var found = topics.FindAll(topic => TopicFilter.Matches(filter, topic.Name));
        return found.ConvertAll(topic => topic with { Messages = [.. topic.Messages.TakeLast(1 + (MessagesTried / found.Count))] });
    }

    private UnreadField? Try(DatasetItem dataset, Place place)
    {
        var ofTopics = place.Filter is null ? [] : place.Topics.SelectMany(topic => _reasons[topic.Name]);
        var why = ofTopics.Concat(_reasons[place.Name]).FirstOrDefault("not in this dataset");
        if (why == FieldKinds.Times || place.Name == dataset.Settings.TimeField)
        {
            return null;
        }

        string[][] kinds = [why.Contains("counter", StringComparison.Ordinal) ? ["fields", "counters"] : ["fields"], ["states"]];
        var isState = _proposed.Exists(one => one.Settings.States?.Contains(place.Name) == true);
        var source = kinds.Skip(isState ? 1 : 0).Select(lists => With(dataset, place, lists)).FirstOrDefault(one => Reads(one, place));
        return source is null ? null : new(place.Name, source, why);
    }

    /// <param name="Filter">The field's own topics; null for a field of the dataset's messages.</param>
    private sealed record Place(string Name, string? Filter, List<SurveyedTopic> Topics);
}
