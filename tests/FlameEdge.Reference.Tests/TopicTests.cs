using System.Reflection;
using System.Text.Json.Serialization;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Hosting;
using FlameEdge.Live;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Reference.Tests;

/// <summary>No topic and no message is missing on the page of topics; fields cannot be, because the page is made of the types.</summary>
public class TopicTests
{
    private static readonly TopicScheme s_scheme = new("flameedge");
    private static readonly AgentId s_agent = new("{agent}");

    [Fact]
    public void Every_topic_is_listed()
    {
        var notices = Enum.GetValues<BulletinKind>()
            .SelectMany(kind =>
                new[] { Of(() => BulletinTopic.OfFleet(s_agent, kind)), Of(() => BulletinTopic.OfJob(new("{job}"), s_agent, kind)) }
            )
            .OfType<string>();
        var live = Enum.GetValues<LiveKind>().Select(kind => s_scheme.Live(new(s_agent, "{dataset}", "{device}", kind)));

        Assert.Empty(
            notices
                .Concat(live)
                .Except(
                    TopicList.All.Select(entry =>
                        entry
                            .Topic.Replace("{controller}", "{agent}", StringComparison.Ordinal)
                            .Replace("{operator}", "{agent}", StringComparison.Ordinal)
                    )
                )
        );
    }

    [Theory]
    [InlineData(typeof(FleetJson))]
    [InlineData(typeof(NoticeJson))]
    [InlineData(typeof(LiveJson))]
    [InlineData(typeof(PresenceJson))]
    public void Every_message_is_listed(Type json)
    {
        var messages = json.GetCustomAttributesData()
            .Where(attribute => attribute.AttributeType == typeof(JsonSerializableAttribute))
            .Select(attribute => (Type)attribute.ConstructorArguments[0].Value!) // Each names a type.
            .Where(type => CoreAssemblies.Load().Contains(type.Assembly) && type != typeof(LiveEarlierState))
            .Where(type => type != typeof(LiveLabel) && type != typeof(LiveFalseAlarm)); // They are parts of a history.

        Assert.Empty(
            messages.Except(TopicList.All.SelectMany(entry => entry.Payloads).SelectMany(payload => JsonPage.TypesIn(payload.Type)))
        );
    }

    // Not every kind is one of a job's and of the fleet's.
    private static string? Of(Func<BulletinTopic> topic)
    {
        try
        {
            return s_scheme.Notice(topic());
        }
        catch (ArgumentException)
        {
            return null;
        }
    }
}
