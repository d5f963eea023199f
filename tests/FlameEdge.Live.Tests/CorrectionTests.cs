using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Models;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Tests.Live;

/// <summary>The commands that take back an answer, and that rename or remove a class.</summary>
public sealed class CorrectionTests
{
    private static readonly TimeSpan s_step = TimeSpan.FromSeconds(2);
    private readonly PortableRandom _random = new(52);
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

    private LiveState? State => JsonSerializer.Deserialize(_played.Board.Retained[("a", LiveKind.State)], LiveJson.Default.LiveState);

    private bool HasAlarm => _played.Board.Retained.ContainsKey(("a", LiveKind.Alarm));

    [Theory]
    [InlineData("a")]
    [InlineData("all")]
    public async Task Undo_gives_a_time_its_earlier_label_again_also_after_a_restart(string level)
    {
        await _played.RestartAsync();
        var from = await LabelAsync("leak");
        await LabelAsync("belt", from);
        Assert.Equal("belt 20", await RowsAsync());
        await _played.RestartAsync();

        await CommandAsync("undo", level);

        Assert.Equal("leak 10", await RowsAsync());
        Assert.Equal(("belt", true), (State?.Answer?.Class, State?.Answer?.Undone));
        await CommandAsync("undo", level);
        Assert.Contains("there is no answer to take back", Assert.Single(_played.Refused), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_alarm_returns_when_the_answer_usual_is_taken_back()
    {
        await _played.RestartAsync();
        await PlayAsync(300, 0, TimeSpan.FromMinutes(10));
        await PlayAsync(100, 30, s_step);
        Assert.True(HasAlarm);
        Assert.Null(_played.Monitor.Requests.Answer("a", "usual"));
        await PlayAsync(100, 30, s_step);
        Assert.False(HasAlarm);

        await CommandAsync("undo");
        await PlayAsync(100, 30, s_step);

        Assert.True(HasAlarm);
    }

    [Theory]
    [InlineData("""{"rename":"baering","to":"bearing"}""", "bearing 10, leak 10", "ok bearing leak")]
    [InlineData("""{"rename":"baering","to":"Baering"}""", "Baering 10, leak 10", "ok Baering leak")]
    [InlineData("""{"rename":"baering","to":"leak"}""", "leak 20", "ok leak")]
    [InlineData("""{"rename":"baering","to":"ok"}""", "leak 10, ok 10", "ok leak")]
    [InlineData("""{"rename":"baering","to":"peak","new":true}""", "leak 10, peak 10", "ok peak leak")]
    [InlineData("""{"remove":"baering"}""", "leak 10", "ok leak")]
    public async Task A_class_changes_with_its_rows_and_its_name_can_be_used_again(string command, string rows, string classes)
    {
        await AddTwoAsync();

        await CommandAsync(command, "all");
        await _played.RestartAsync();

        Assert.Equal((rows, classes), (await RowsAsync(), string.Join(' ', _played.Monitor.Terms.AllClasses)));
        await LabelAsync("baering");
        Assert.Empty(_played.Refused);
        Assert.Equal("baering", State?.Answer?.Class, ignoreCase: true);
    }

    [Theory]
    [InlineData("""{"rename":"baering","to":"Leak"}""", "did you mean 'leak'?")]
    [InlineData("""{"rename":"baering","to":"leek"}""", "did you mean 'leak'?")]
    [InlineData("""{"rename":"baering","to":"usual"}""", "cannot be a class")]
    [InlineData("""{"rename":"baering","to":""}""", "cannot be a class")]
    [InlineData("""{"rename":"baering"}""", "write {")]
    [InlineData("""{"remove":"leek"}""", "did you mean 'leak'?")]
    [InlineData("""{"remove":"ok"}""", "is in the dataset's 'classes'")]
    [InlineData("""{"remove":""", "write {")]
    public async Task A_wrong_command_is_refused_and_changes_nothing(string command, string why)
    {
        await AddTwoAsync();

        await CommandAsync(command);

        Assert.Contains(why, Assert.Single(_played.Refused), StringComparison.Ordinal);
        Assert.Equal("baering 10, leak 10", await RowsAsync());
    }

    [Fact]
    public async Task An_answer_that_adds_a_similar_name_is_kept_with_a_hint()
    {
        await AddTwoAsync();
        Assert.Null(State?.Answer?.Hint);

        await LabelAsync("leek");

        Assert.Equal((10, "did you mean 'leak'?"), (State?.Answer?.Rows, State?.Answer?.Hint));
    }

    private async Task AddTwoAsync()
    {
        await _played.RestartAsync();
        await LabelAsync("baering");
        await LabelAsync("leak");
    }

    // Plays ten windows and labels them, or all since an earlier time. Returns the start of the label.
    private async Task<DateTimeOffset> LabelAsync(string name, DateTimeOffset? since = null)
    {
        var from = since ?? _played.Time.GetUtcNow();
        await PlayAsync(10, 0, s_step);
        Assert.Null(_played.Monitor.Requests.Answer("a", $$"""{"from":"{{from:O}}","class":"{{name}}","add":true}"""));
        await _played.PlayAsync(2 * s_step, s_step);
        return from;
    }

    private async Task CommandAsync(string command, string level = "a")
    {
        if (_played.Monitor.Requests.Command(level, command) is { } why)
        {
            _played.Refused.Add(why);
        }

        await _played.PlayAsync(2 * s_step, s_step);
    }

    private Task PlayAsync(int windows, float level, TimeSpan step) =>
        _played.PlayAsync(windows * step, step, ("a", () => [level + (float)_random.Normal()]));

    private async Task<string> RowsAsync()
    {
        var stored = await new AnswerRows(_played.State, "presses", _played.Monitor.Terms.Form).LoadAsync(CancellationToken.None);
        var counts = from answer in stored.Answers group answer.Times.Length by answer.Class into rows select $"{rows.Key} {rows.Sum()}";
        return string.Join(", ", counts.Order(StringComparer.Ordinal));
    }
}
