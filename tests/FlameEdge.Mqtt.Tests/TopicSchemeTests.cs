using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Tests;

/// <summary>Topics are written and read in one place, and the two agree.</summary>
public sealed class TopicSchemeTests
{
    private static readonly AgentId s_hub = new("hub");
    private readonly TopicScheme _topics = new("flameedge");
    private readonly ChannelEndpoint _trainer = new Fleet(1, "digits").TrainerEnd(0);

    [Fact]
    public void Data_and_presence_name_both_agents_at_fixed_levels()
    {
        const string Data = "flameedge/data/digits/param-channel/default";
        const string Here = "flameedge/here/digits/param-channel/default";

        Assert.Equal($"{Data}/device-0/hub/aggregator_0", _topics.Data(_trainer, s_hub, Fleet.Aggregator));
        Assert.Equal($"{Data}/device-0/hub/aggregator", _topics.Data(_trainer, s_hub, null));
        Assert.Equal($"{Data}/+/device-0/trainer_0", _topics.WorkerFilter(_trainer));
        Assert.Equal([$"{Data}/+/device-0/trainer", $"{Data}/+/_all/trainer"], _topics.RoleFilters(_trainer));
        Assert.Equal($"{Here}/device-0/hub", _topics.Here(_trainer, s_hub));
        Assert.Equal($"{Here}/+/device-0", _topics.HereFilter(_trainer));
        Assert.Equal($"{Here}/device-0/trainer_0", _topics.Record(_trainer));
    }

    [Fact]
    public void What_is_written_is_read_back()
    {
        Assert.Equal(
            new DataTopic(_trainer.Job, _trainer.Channel, _trainer.Group, _trainer.Agent, s_hub, "aggregator"),
            _topics.Read(_topics.Data(_trainer, s_hub, null))
        );
        Assert.Equal(
            new HereTopic(_trainer.Job, _trainer.Channel, _trainer.Group, _trainer.Agent, "hub"),
            _topics.Read(_topics.Here(_trainer, s_hub))
        );
        Assert.Equal(new AliveTopic(_trainer.Agent), _topics.Read(_topics.Alive(_trainer.Agent)));
    }

    [Theory]
    [InlineData(BulletinKind.Spec, "flameedge/job/digits/device-0/spec")]
    [InlineData(BulletinKind.State, "flameedge/job/digits/device-0/state")]
    [InlineData(BulletinKind.Round, "flameedge/job/digits/device-0/round")]
    [InlineData(BulletinKind.Event, "flameedge/job/digits/device-0/event")]
    public void A_jobs_notices_stand_under_the_job(BulletinKind kind, string expected)
    {
        var topic = BulletinTopic.OfJob(_trainer.Job, _trainer.Agent, kind);

        Assert.Equal(expected, _topics.Notice(topic));
        Assert.Equal(new NoticeTopic(topic), _topics.Read(expected));
    }

    [Theory]
    [InlineData(LiveKind.State, "flameedge/live/device-0/pumps/pump-1/state")]
    [InlineData(LiveKind.Alarm, "flameedge/live/device-0/pumps/pump-1/alarm")]
    [InlineData(LiveKind.Question, "flameedge/live/device-0/pumps/pump-1/question")]
    [InlineData(LiveKind.Answer, "flameedge/live/device-0/pumps/pump-1/answer")]
    [InlineData(LiveKind.Command, "flameedge/live/device-0/pumps/pump-1/command")]
    [InlineData(LiveKind.History, "flameedge/live/device-0/pumps/pump-1/history")]
    [InlineData(LiveKind.Discovery, "homeassistant/device/device-0/pumps_pump-1/config")]
    internal void Live_data_stands_under_its_agent_and_device(LiveKind kind, string expected)
    {
        var topic = new LiveTopic(_trainer.Agent, "pumps", "pump-1", kind);

        Assert.Equal(expected, _topics.Live(topic));
        Assert.Equal(new LiveDataTopic(topic), _topics.Read(expected));
    }

    [Theory]
    [InlineData(BulletinKind.Birth, "flameedge/fleet/device-0/birth")]
    [InlineData(BulletinKind.State, "flameedge/fleet/device-0/state")]
    [InlineData(BulletinKind.Metrics, "flameedge/fleet/device-0/metrics")]
    [InlineData(BulletinKind.Event, "flameedge/fleet/device-0/event")]
    [InlineData(BulletinKind.Task, "flameedge/fleet/device-0/task")]
    [InlineData(BulletinKind.Config, "flameedge/fleet/device-0/config")]
    public void An_agents_notices_stand_under_the_fleet(BulletinKind kind, string expected)
    {
        var topic = BulletinTopic.OfFleet(_trainer.Agent, kind);

        Assert.Equal(expected, _topics.Notice(topic));
        Assert.Equal(new NoticeTopic(topic), _topics.Read(expected));
    }

    [Theory]
    [InlineData("")]
    [InlineData("flameedge")]
    [InlineData("other/fleet/device-0/alive")]
    [InlineData("flameedge/fleet/device-0/unheard-of")]
    [InlineData("flameedge/data/a/b/c/d/e/f/g")]
    public void Other_topics_are_none_of_ours(string topic) => Assert.Null(_topics.Read(topic));

    [Theory]
    [InlineData("")]
    [InlineData("a/b")]
    [InlineData("+")]
    [InlineData("Upper")]
    public void A_prefix_is_one_safe_level(string prefix) => Assert.Throws<ChannelException>(() => new TopicScheme(prefix));
}
