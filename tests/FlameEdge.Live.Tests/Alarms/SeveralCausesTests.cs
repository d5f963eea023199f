using FlameEdge.Live.Classifying;
using FlameEdge.Live.Devices;
using FlameEdge.Models.Telemetry;
using FlameEdge.Tests.Live.Devices;
using static FlameEdge.Tests.Live.Alarms.PlayedPlant;

namespace FlameEdge.Tests.Live.Alarms;

/// <summary>What people receive if a device has several causes, or many devices have one.</summary>
public sealed class SeveralCausesTests
{
    [Fact]
    public async Task The_end_of_one_cause_is_no_all_clear_for_the_other()
    {
        var agent = Of($"{Measuring("'x'")},'states':['leak']", "'limits':[{'field':'x','below':2}],'alarm':{'when':{'leak':[1]}}");
        await using var webhook = await agent.NotifyAsync();

        await agent.SayAsync($"'x':5,'leak':1");
        await agent.SayAsync($"'x':1");
        await agent.StartAsync();
        await agent.SayAsync($"'leak':0");

        const string Limit = "x is 1, below the limit of 2";
        Assert.Equal(
            [
                "began a: leak is 1",
                $"changed a: leak is 1; also {Limit}",
                $"resumed a: this has ended: leak is 1. Its earlier alarm goes on: {Limit}",
            ],
            await webhook.LinesAsync()
        );
    }

    [Fact]
    public async Task Forgetting_the_only_device_of_a_dataset_is_no_all_clear()
    {
        var dataset = new TelemetrySettings
        {
            Name = "plant",
            Filter = "plant/a",
            States = ["leak"],
        };
        var agent = new PlayedAgent(dataset, Monitors("'alarm':{'when':{'leak':[1]}}").Monitors[0]);
        await using var webhook = await agent.NotifyAsync();

        await agent.SayAsync($"'leak':1");
        agent.Monitor.Requests.Command("all", "forget");
        await agent.TurnAsync();

        Assert.Equal("ended plant: it is not watched any more. It was: leak is 1", (await webhook.LinesAsync())[^1]);
    }

    [Fact]
    public async Task Two_classes_that_take_turns_raise_one_alarm_with_both_names_and_one_answer_ends_it()
    {
        var agent = Of($"{Measuring("'x'")},'classes':['ok','leak','bearing']", model: static () => new ByNumber());
        void Send() => agent.Say($"'x':{1 + (agent.Time.Elapsed.Seconds / 3 % 2)}");

        await agent.SecondsAsync(31, Send);
        Assert.Equal("a: leak or bearing for 30 s", agent.Alarm("a")?.Text);

        agent.Monitor.Requests.Answer("a", "ok");
        await agent.SecondsAsync(100, Send);
        Assert.Equal("answered", agent.Shown("a")?.Ended?.Reason);
    }

    [Fact]
    public async Task The_alarm_of_all_names_its_devices_and_one_that_joins_and_one_that_is_left()
    {
        var agent = Of(Measuring("'x'"), "'silentAfter':'1m'");
        await using var webhook = await agent.NotifyAsync();
        foreach (var senders in new[] { "abcde", "de", "e", "abce" })
        {
            await agent.PlayAsync(3 * Minute, Minute / 2, () => senders.ToList().ForEach(name => agent.Say($"'x':1", $"{name}")));
        }

        Assert.Equal(
            [
                "began plant: 3 of 5 devices are silent: a, b, c",
                "changed plant: 4 of 5 devices are silent: d, a, b, c",
                "ended plant: the alarm goes on only at d. It was: 4 of 5 devices are silent: d, a, b, c",
            ],
            (await webhook.LinesAsync()).Take(3)
        );
    }

    [Fact]
    public async Task The_alarm_of_all_names_its_class_and_hides_no_other_cause()
    {
        var agent = Of($"{Measuring("'x'")},'classes':['ok','leak','bearing']", "'limits':[{'field':'x','above':2}]", static () =>
            new ByNumber()
        );

        await agent.SecondsAsync(31, () => "abc".ToList().ForEach(name => agent.Say($"'x':{(name == 'c' ? 2.5 : 2)}", $"{name}")));

        Assert.Equal("plant: 3 of 3 devices show bearing: a, b, c", agent.Alarm("all")?.Text);
        Assert.Empty(agent.Kinds("a"));
        Assert.Equal(["limit", "class"], agent.Kinds("c"));
        Assert.Null(agent.Monitor.Requests.Answer("c", $$"""{"id":"{{agent.Alarm("c")?.Id}}","class":"ok"}"""));
        await agent.TurnAsync();
        Assert.Equal(["limit"], agent.Kinds("c"));
    }

    [Fact]
    public void A_borrowed_class_ends_only_if_the_specialists_have_seen_the_window()
    {
        var shown = new ShownClass("leak") { State = new(default, default) };
        shown.Take(new("leak", 0.9) { IsRelative = true }, "leak", missing: 0);

        shown.Take(new("ok", 0.9), "ok", missing: 0);
        Assert.Null(shown.IsShown);
        shown.Take(new("ok", 0.9) { IsRelative = true }, "ok", missing: 0);
        Assert.False(shown.IsShown);
    }

    private sealed class ByNumber : IWindowClassifier
    {
        public IReadOnlyList<string> Classes => ["ok", "leak", "bearing"];

        public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window) => (Classes[(int)window[0]], 0.99);

        public void Dispose() { }
    }
}
