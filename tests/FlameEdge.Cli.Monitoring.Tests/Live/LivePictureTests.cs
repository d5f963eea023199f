using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Cli.Live;
using FlameEdge.Client.Devices;
using FlameEdge.Client.Jobs;
using static FlameEdge.Cli.Tests.Live.Devices;

namespace FlameEdge.Cli.Tests.Live;

/// <summary>What messages and life signs make of a device.</summary>
public class LivePictureTests
{
    private readonly LivePicture _picture = new();

    [Fact]
    public void A_device_is_unknown_while_its_agent_is_lost()
    {
        _picture.Take(StateOf("press-1", text: "silent for 30 s"));
        _picture.Take(StateOf("press-1", agent: "line-2"));

        Assert.Equal(DeviceCondition.Unknown, Assert.Single(_picture.Take(new("line-1"), SenderState.Lost)).Condition);
        Assert.Empty(_picture.Take(new("line-1"), SenderState.Lost));
        Assert.Equal(DeviceCondition.Unknown, _picture.Take(StateOf("press-2"))?.Condition);
        Assert.Equal(
            [DeviceCondition.Alarm, DeviceCondition.Ok],
            _picture.Take(new("line-1"), SenderState.Online).Select(device => device.Condition)
        );
    }

    [Theory]
    [InlineData("11:59:59", false, true)]
    [InlineData("12:00:00", false, true)]
    [InlineData("12:00:01", true, true)]
    [InlineData("12:00:01", false, false)]
    public void Only_a_newer_state_without_an_alarm_ends_an_alarm_in_either_order(string time, bool hasAlarm, bool stays)
    {
        var json = JsonSerializer.Deserialize<JsonObject>(StateOf("press-1", text: hasAlarm ? "unusual" : "").Payload.Span) ?? [];
        json["time"] = $"2026-03-01T{time}Z";
        var state = Message("press-1", "line-1", LiveKind.State, json.ToJsonString());
        var alarm = AlarmOf("press-1", "press-1: unusual");

        Assert.All(Of(state, alarm).Concat(Of(alarm, state)), device => Assert.Equal(stays, device.Alarm is not null));
        Assert.Equal(stays ? 1 : 0, Of(alarm, state, Message("press-1", "line-1", LiveKind.State, "")).Count);
    }

    [Fact]
    public void A_device_is_gone_when_nothing_of_it_stands()
    {
        Assert.Null(_picture.Take(Message("press-1", "line-1", LiveKind.Alarm, "")));
        _picture.Take(StateOf("press-1"));
        _picture.Take(AlarmOf("press-1", "press-1: unusual for 30 s"));

        Assert.Equal(DeviceCondition.Alarm, _picture.Take(Message("press-1", "line-1", LiveKind.State, ""))?.Condition);
        Assert.Equal(DeviceCondition.Gone, _picture.Take(Message("press-1", "line-1", LiveKind.Alarm, ""))?.Condition);
        Assert.Empty(_picture.Devices);
    }

    [Theory]
    [InlineData("{")]
    [InlineData("null")]
    [InlineData("[]")]
    [InlineData("{}")]
    [InlineData("""{"device":null,"since":"2026-03-01T12:00:00Z"}""")]
    [InlineData("""{"device":"press-1","since":"yesterday"}""")]
    public void What_is_no_state_changes_nothing(string json)
    {
        _picture.Take(StateOf("press-1"));

        Assert.Null(_picture.Take(Message("press-1", "line-1", LiveKind.State, json)));
        Assert.Equal(DeviceCondition.Ok, Assert.Single(_picture.Devices).Condition);
    }

    [Theory]
    [InlineData(LiveKind.Alarm, """{"text":"hot","severity":"major","time":"2026-03-01T12:00:00Z","kind":"unusual","because":[null]}""")]
    [InlineData(
        LiveKind.Alarm,
        """{"text":"hot","severity":"major","time":"2026-03-01T12:00:00Z","kind":"unusual","because":[{"is":1}]}"""
    )]
    [InlineData(LiveKind.Question, """{"id":"w81","guess":"bearing"}""")]
    [InlineData(LiveKind.Question, """{"id":"w81","guess":"bearing","classes":["healthy",null],"because":[]}""")]
    [InlineData(LiveKind.Question, """{"id":"w81","guess":"bearing","classes":["healthy"],"because":[{}]}""")]
    internal void A_message_that_lacks_a_part_changes_nothing(LiveKind kind, string json)
    {
        _picture.Take(StateOf("press-1"));

        Assert.Null(_picture.Take(Message("press-1", "line-1", kind, json)));
    }

    [Fact]
    public void A_question_may_come_before_the_state_and_ends_with_an_empty_message()
    {
        _picture.Take(QuestionOf("press-1", "w81", "healthy", "bearing"));
        _picture.Take(StateOf("press-1"));
        Assert.Equal("w81", Assert.Single(_picture.Devices).Question?.Value.Id);

        Assert.Null(_picture.Take(Message("press-1", "line-1", LiveKind.Question, ""))?.Question);
    }

    [Fact]
    public void Json_has_keys_that_this_version_does_not_know()
    {
        var device = _picture.Take(
            Message("press-1", "line-1", LiveKind.State, """{"device":"press-1","since":"2026-03-01T12:00:00Z","colour":"ü"}""")
        );

        using var json = JsonDocument.Parse(DeviceJson.Line(device!)); // not null: the message is new
        Assert.Equal("ü", json.RootElement.GetProperty("state").GetProperty("colour").GetString());
        Assert.Equal("ok", json.RootElement.GetProperty("condition").GetString());
        Assert.Equal(JsonValueKind.Null, json.RootElement.GetProperty("question").ValueKind);

        // not null: the question is new
        using var asked = JsonDocument.Parse(DeviceJson.Line(_picture.Take(QuestionOf("press-1", "w81", "healthy", "bearing"))!));
        Assert.Equal("w81", asked.RootElement.GetProperty("question").GetProperty("id").GetString());
    }
}
