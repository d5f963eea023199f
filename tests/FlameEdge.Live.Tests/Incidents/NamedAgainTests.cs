using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Live.Classifying;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Tests.Live.Incidents;

/// <summary>A fault is one unbroken stretch, and a new name replaces the old one.</summary>
public sealed class NamedAgainTests
{
    private const float Healthy = 100;
    private const float Faulty = 101;
    private static readonly TimeSpan s_step = TimeSpan.FromSeconds(10);

    private readonly Site _site = new();
    private readonly PlayedRun _played = new(
        dataset: new()
        {
            Name = "presses",
            Fields = ["x"],
            Features = ["mean"],
            DeviceLevel = 1,
            Classes = ["ok"],
        }
    );

    private LiveState State => JsonSerializer.Deserialize(_played.Board.Retained[("a", LiveKind.State)], LiveJson.Default.LiveState)!;

    private LiveAlarm Alarm => JsonSerializer.Deserialize(_played.Board.Retained[("a", LiveKind.Alarm)], LiveJson.Default.LiveAlarm)!;

    [Theory]
    [InlineData("imbalance")]
    [InlineData("bearing")]
    public async Task The_answer_to_an_alarm_names_the_earlier_rows_of_its_fault_and_no_faulty_window_is_ok(string name)
    {
        await MarkAndAlarmAsync();

        await AnswerAsync(name);

        Assert.Equal([(name, Faulty), ("ok", Healthy)], await LabelsAsync());
    }

    [Fact]
    public async Task A_fault_before_healthy_time_keeps_its_name()
    {
        await MarkAndAlarmAsync(healthyBetween: 30);

        await AnswerAsync("imbalance");

        Assert.Equal([("bearing", Faulty), ("imbalance", Faulty)], (await LabelsAsync()).Where(static one => one.Class != "ok"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_cause_goes_on_under_the_new_name_while_the_site_learns_it_and_follows_the_site_again(bool isKilled)
    {
        await MarkAndAlarmAsync();
        var before = Alarm;

        await AnswerAsync("imbalance");
        if (isKilled)
        {
            await StartAsync();
        }

        foreach (var named in (string[])["bearing", "ok", "imbalance"])
        {
            _site.Fault = named;
            await PlayAsync(30, Faulty);
            Assert.Equal((before.Time, before.IncidentId, "taken"), (Alarm.Time, Alarm.IncidentId, State.Incident?.State));
            Assert.Equal(("imbalance", "imbalance"), (State.Incident?.Fault, Assert.Single(Assert.Single(State.Causes!).Classes!)));
        }

        // The unlabelled windows of the fault have made a mode, so healthy ones are of another mode.
        await PlayAsync(30, Healthy);
        Assert.Equal("resting", State.Incident?.State);
    }

    [Fact]
    public async Task A_borrowed_fault_goes_on_under_the_name_that_its_lender_gives_it()
    {
        _played.Dataset.Classes = ["ok", "bearing", "imbalance"];
        await MarkAndAlarmAsync();
        var before = Alarm;

        (_site.Lost, _site.Fault) = ("bearing", "ok");
        await PlayAsync(1, Faulty);
        _site.Fault = "imbalance";
        await PlayAsync(30, Faulty);

        Assert.Equal((before.Time, "imbalance"), (Alarm.Time, State.Incident?.Headline));
    }

    [Fact]
    public async Task A_name_that_the_site_never_learns_gives_no_all_clear()
    {
        await MarkAndAlarmAsync();
        await AnswerAsync("imbalance");

        _site.Fault = "ok";
        await PlayAsync(70, Faulty);

        Assert.Equal((false, "its class is not checked any more"), (State.Alarm, State.Ended?.Text));
    }

    [Fact]
    public async Task Undo_gives_the_rows_and_the_cause_their_first_name_again()
    {
        await MarkAndAlarmAsync();
        await AnswerAsync("imbalance");

        await CommandAsync("undo");

        Assert.Equal([("bearing", Faulty), ("ok", Healthy)], await LabelsAsync());
        Assert.Equal(("bearing", null), (State.Incident?.Headline, State.Incident?.Fault));
    }

    [Theory]
    [InlineData("""{"rename":"baering","to":"worn","new":true}""", "worn", false)]
    [InlineData("""{"rename":"baering","to":"worn","new":true}""", "worn", true)]
    [InlineData("""{"rename":"baering","to":"ok"}""", null, false)]
    [InlineData("""{"remove":"baering"}""", null, false)]
    [InlineData("""{"remove":"baering"}""", null, true)]
    public async Task The_headline_follows_its_class(string change, string? fault, bool isClosed)
    {
        await StartAsync();
        await PlayAsync(1, Healthy);
        await CommandAsync("limit x above 100");
        var from = _played.Time.GetUtcNow();
        _played.Monitor.NoteSamples("a", 0, [Faulty]);
        await PlayAsync(2, Faulty);
        await MarkAsync("baering", from);
        Assert.Equal("baering", State.Incident?.Headline);
        if (isClosed)
        {
            _played.Monitor.NoteSamples("a", 0, [Healthy]);
            await CommandAsync("repaired");
        }

        await CommandAsync(change);

        Assert.Equal((fault, fault ?? "x is 101, above the limit of 100"), (State.Incident?.Fault, State.Incident?.Headline));
        Assert.Equal(("past its limit", isClosed), (State.Incident?.Cause, State.Incident?.State == "closed"));
    }

    [Fact]
    public async Task A_colleague_keeps_the_incident_that_another_one_names_or_writes_about()
    {
        await MarkAndAlarmAsync();
        await CommandAsync("acknowledge", by: "Anna");
        var taken = State.Acknowledged;

        await CommandAsync("note it rattles", by: "Ben");
        await AnswerAsync("imbalance");

        Assert.Equal(("Anna", taken, "Ben"), (State.AcknowledgedBy, State.Acknowledged, State.Note?.By));
    }

    [Fact]
    public async Task An_earlier_fault_of_a_continued_incident_keeps_its_name()
    {
        _played.Dataset.Classes = ["ok", "bearing"];
        _site.Fault = "bearing";
        await StartAsync();
        await PlayAsync(20, Healthy);
        await PlayAsync(8, Faulty);
        await AnswerAsync("bearing");
        var incident = Alarm.IncidentId;
        await PlayAsync(20, Healthy);
        Assert.Equal("closed", State.Incident?.State);
        await PlayAsync(8, Faulty + 1);
        Assert.Equal(incident, Alarm.IncidentId);

        await AnswerAsync("imbalance");

        Assert.Equal([("bearing", Faulty), ("imbalance", Faulty + 1)], (await LabelsAsync()).Where(static one => one.Class != "ok"));
    }

    [Fact]
    public async Task A_label_for_a_part_of_an_alarm_renames_neither_its_cause_nor_its_incident()
    {
        await MarkAndAlarmAsync();
        await PlayAsync(6, Faulty);

        await MarkAsync("knock", _played.Time.GetUtcNow() - (2 * s_step));
        await PlayAsync(70, Faulty);

        Assert.Contains(("knock", Faulty), await LabelsAsync());
        Assert.Equal(("bearing", "bearing"), (State.Incident?.Headline, Assert.Single(Assert.Single(State.Causes!).Classes!)));
    }

    [Theory]
    [InlineData("imbalance", "imbalance", false)]
    [InlineData("imbalance", "imbalance", true)]
    [InlineData("imbalance", "bearing", true)]
    [InlineData("bearing", "bearing", false)]
    public async Task Undo_of_a_second_answer_leaves_the_name_of_the_first(string first, string second, bool isKilled)
    {
        await MarkAndAlarmAsync();
        await AnswerAsync(first);
        await AnswerAsync(second);
        if (isKilled)
        {
            await StartAsync();
            await PlayAsync(1, Faulty);
        }

        await CommandAsync("undo");

        Assert.Equal([(first, Faulty), ("ok", Healthy)], await LabelsAsync());
        Assert.Equal((first, first), (State.Incident?.Fault, Assert.Single(Assert.Single(State.Causes!).Classes!)));
    }

    [Fact]
    public async Task Undo_with_a_time_spares_a_newer_answer()
    {
        await MarkAndAlarmAsync();
        var seen = State.Answer!.Time;
        await AnswerAsync("imbalance");
        await CommandAsync($"undo {State.Answer!.Time.UtcDateTime:s}.000Z");
        Assert.True(State.Answer!.Undone);
        await AnswerAsync("imbalance");

        Assert.Null(_played.Monitor.Requests.Command("a", $"undo {seen.UtcDateTime:s}Z"));
        await PlayAsync(1, Faulty);

        Assert.Contains("a newer answer has come", Assert.Single(_played.Refused), StringComparison.Ordinal);
        Assert.Equal("imbalance", State.Incident?.Fault);
        Assert.StartsWith("write undo", _played.Monitor.Requests.Command("a", "undo that"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Repaired_with_an_id_closes_only_that_incident()
    {
        await MarkAndAlarmAsync();
        var first = Alarm.IncidentId;
        await CommandAsync($"repaired {first} new seal");
        Assert.Equal(("closed", "new seal"), (State.Incident?.State, State.Note?.Text));
        await PlayAsync(8, Faulty);

        var refusal = _played.Monitor.Requests.Command("a", $"repaired {first}");

        Assert.StartsWith("that incident is closed", refusal, StringComparison.Ordinal);
        await CommandAsync("repaired i2 was loose");
        Assert.Equal(("closed", "i2 was loose"), (State.Incident?.State, State.Note?.Text));
    }

    private async Task StartAsync()
    {
        await _played.RestartAsync();
        _played.Monitor.Model.Use(new LearnerClassifier(_site));
    }

    // People mark the start of a fault. The site needs some time to learn it, and then raises the alarm.
    private async Task MarkAndAlarmAsync(int healthyBetween = 0)
    {
        await StartAsync();
        await PlayAsync(20, Healthy);
        var from = _played.Time.GetUtcNow().AddSeconds(1);
        await PlayAsync(6, Faulty);
        await MarkAsync("bearing", from);
        await PlayAsync(healthyBetween, Healthy);
        await PlayAsync(12, Faulty);
        _site.Fault = "bearing";
        await PlayAsync(8, Faulty);
        Assert.Equal("class", Alarm.Kind);
    }

    private Task MarkAsync(string name, DateTimeOffset from) =>
        TakeAsync(_played.Monitor.Requests.Answer("a", $$"""{"from":"{{from:O}}","class":"{{name}}","add":true,"before":"ok"}"""));

    private Task AnswerAsync(string name) =>
        TakeAsync(
            _played.Monitor.Requests.Answer("a", $$"""{"id":"{{Alarm.Id}}","class":"{{name}}","add":true,"before":"ok","by":"Ben"}""")
        );

    private Task CommandAsync(string command, string? by = null) => TakeAsync(_played.Monitor.Requests.Command("a", command, by));

    private async Task TakeAsync(string? refusal)
    {
        await _played.PlayAsync(TimeSpan.FromSeconds(3), TimeSpan.FromSeconds(1));
        Assert.Null(refusal ?? _played.Refused.FirstOrDefault());
    }

    private Task PlayAsync(int windows, float level) => _played.PlayAsync(windows * s_step, s_step, ("a", () => [level]));

    // Each class with each value that its rows have.
    private async Task<List<(string Class, float Value)>> LabelsAsync()
    {
        var answers = await new AnswerRows(_played.State, "presses", _played.Monitor.Terms.Form).AllAsync(CancellationToken.None);
        return [.. answers.SelectMany(static answer => answer.Windows.Select(row => (answer.Class, row[0]))).Distinct().Order()];
    }

    private sealed class Site : IWindowLearner
    {
        /// <summary>The class that it gives to a high value.</summary>
        public string Fault { get; set; } = "ok";

        /// <summary>The class of which it knows nothing any more.</summary>
        public string? Lost { get; set; }

        public string Job => "presses";

        public IReadOnlyList<string> Classes => ["ok", "bearing", "imbalance"];

        public LearnerFigures? Figures => null;

        public NamedClass? Name(string? device, ReadOnlySpan<float> window) => new(window[0] > Healthy ? Fault : "ok", 0.99);

        public bool MayName(string name) => name != Lost;

        public void Begin(RowForm form)
        {
            // The test decides what it knows.
        }

        public void See(string device, float[] window)
        {
            // As above.
        }

        public void Learn(string? device, float[] window, string name)
        {
            // As above.
        }

        public void Learn(IReadOnlyList<AnsweredWindows> answers)
        {
            // As above.
        }
    }
}
