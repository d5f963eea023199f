using System.Text;
using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Channels;

public class NoticeTimeTests
{
    private static readonly DateTimeOffset s_now = new(2026, 3, 1, 13, 0, 5, 700, TimeSpan.FromHours(1));

    [Theory]
    [InlineData("""{"a":1}""", """{"a":1,"time":"2026-03-01T12:00:05Z"}""")]
    [InlineData("""{ "a": {"time": 2} } """, """{ "a": {"time": 2} ,"time":"2026-03-01T12:00:05Z"}""")]
    [InlineData("{}", """{"time":"2026-03-01T12:00:05Z"}""")]
    [InlineData("""{"time":7}""", """{"time":7}""")]
    [InlineData("[1]", "[1]")]
    [InlineData("{\"a\":", "{\"a\":")]
    [InlineData("", "")]
    public void An_object_without_a_time_gets_one(string json, string stamped) => Assert.Equal(stamped, Stamp(BulletinKind.State, json));

    [Fact]
    public void What_others_read_by_its_keys_and_what_has_no_room_stays_as_it_is()
    {
        Assert.Equal("{}", Stamp(BulletinKind.Config, "{}"));
        var full = $$"""{"a":"{{new string('x', BulletinTopic.MaximumWrittenBytes)}}"}""";
        Assert.Equal(full, Stamp(BulletinKind.State, full));
    }

    private static string Stamp(BulletinKind kind, string json) =>
        Encoding.UTF8.GetString(NoticeTime.AddTo(BulletinTopic.OfFleet(new AgentId("a"), kind), Encoding.UTF8.GetBytes(json), s_now).Span);
}
