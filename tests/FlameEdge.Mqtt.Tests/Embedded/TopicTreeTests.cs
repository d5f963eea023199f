using FlameEdge.Mqtt.Embedded;
using MQTTnet;

namespace FlameEdge.Mqtt.Tests.Embedded;

/// <summary>The tree matches topics and filters as MQTT says.</summary>
public sealed class TopicTreeTests
{
    private static readonly string[] s_topics = [.. PathsOf("a", "b", "$c")];
    private static readonly string[] s_filters =
    [
        .. PathsOf("a", "b", "$c", "+").SelectMany(static path => new[] { path, $"{path}/#" }).Append("#"),
    ];

    [Fact]
    public void Both_searches_agree_with_the_library_for_all_short_topics_and_filters()
    {
        var (topics, filters) = (TreeOf(s_topics), TreeOf(s_filters));

        Assert.All(s_topics, topic =>
            Assert.Equal(s_filters.Where(one => Matches(one, topic)).Order(), filters.OfFiltersFor(topic).Order())
        );
        Assert.All(s_filters, filter =>
            Assert.Equal(s_topics.Where(one => Matches(filter, one)).Order(), topics.OfTopicsFor(filter).Order())
        );
    }

    [Fact]
    public void A_removal_leaves_the_values_above_and_below()
    {
        var tree = TreeOf("a", "a/b", "a/b/c", "a//d");

        tree["a/b"] = null;
        tree["never/there"] = null;

        Assert.Equal(["a", "a//d", "a/b/c"], tree.OfTopicsFor("#").Order(StringComparer.Ordinal));
    }

    [Fact]
    public void The_deepest_topic_that_MQTT_allows_is_found()
    {
        var topic = new string('/', ushort.MaxValue);

        Assert.Equal([topic], TreeOf(topic).OfTopicsFor("#"));
        Assert.Equal([topic], TreeOf(topic).OfFiltersFor(topic));
    }

    // The library overlooks that "+/#" also matches a topic of one level.
    private static bool Matches(string filter, string topic) =>
        MqttTopicFilterComparer.Compare(topic, filter) == MqttTopicFilterCompareResult.IsMatch
        || (filter.EndsWith("/#", StringComparison.Ordinal) && Matches(filter[..^2], topic));

    private static IEnumerable<string> PathsOf(params string[] levels) =>
        levels.SelectMany(one =>
            levels.SelectMany(two => levels.Select(three => $"{one}/{two}/{three}").Append($"{one}/{two}")).Append(one)
        );

    private static TopicTree<string> TreeOf(params string[] paths)
    {
        var tree = new TopicTree<string>();
        Array.ForEach(paths, path => tree[path] = path);
        return tree;
    }
}
