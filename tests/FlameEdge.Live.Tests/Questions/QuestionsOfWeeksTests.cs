using FlameEdge.Live.Settings;
using FlameEdge.Telemetry;
using FlameEdge.Tests.Live.Devices;

namespace FlameEdge.Tests.Live.Questions;

/// <summary>How often people are asked, over weeks with machines that a model is never sure of.</summary>
[Trait("group", "all")]
public sealed class QuestionsOfWeeksTests
{
    private static readonly string[] s_devices = ["a", "b", "c", "d"];

    [Fact]
    public void Who_answers_is_asked_three_times_a_day_and_never_the_same_again()
    {
        var asked = Play(days: 14, isAnswered: true, window: static (hour, device) => (hour * 10) + device);

        Assert.All(asked, static count => Assert.InRange(count, 0, 4)); // Any 24 hours have three at most, and a day can cut them.
        Assert.InRange(asked.Sum(), 2 * 14, 3 * 14);
    }

    [Fact]
    public void Who_does_not_answer_is_asked_once_a_week_after_ten_questions()
    {
        var asked = Play(days: 35, isAnswered: false, window: static (hour, device) => (hour * 10) + device);

        Assert.InRange(asked.Sum(), 13, 15);
        Assert.Equal(1, asked.TakeLast(7).Sum());
    }

    [Fact]
    public void What_looks_alike_is_asked_once() =>
        Assert.Equal(2, Play(days: 14, isAnswered: true, window: static (hour, _) => hour % 2 * 100).Sum());

    // Questions of each day.
    private static int[] Play(int days, bool isAnswered, Func<int, int, float> window)
    {
        var played = new PlayedMonitor(new MonitorSettings { Dataset = "presses", SilentAfter = "never" });
        played.Monitor.Model.Use(new ByConfidence());
        played.Monitor.Requests.BeginToAsk(new());
        var random = new Random(1);
        var asked = new int[days];
        var open = new Dictionary<string, string>();
        for (var minute = 0; minute < days * 24 * 60; minute += 5)
        {
            played.Time.Advance(TimeSpan.FromMinutes(5));
            foreach (var (number, device) in s_devices.Index())
            {
                played.Monitor.NoteMessage(device, FieldSigns.All);
                played.Monitor.Take(device, [0.5f + (float)(random.NextDouble() * 0.1), window(minute / 60, number)]);
            }

            played.Turn();
            while (played.Monitor.Lessons.Due() is { } due)
            {
                played.Learn(due, [.. Enumerable.Range(0, 100).Select(row => new[] { 0.5f + (row * 0.001f), row * 0.01f })]);
            }

            foreach (
                var device in s_devices.Where(device =>
                    played.Memories[device].Question is { } question && question.Text.Id != open.GetValueOrDefault(device)
                )
            )
            {
                var text = played.Memories[device].Question!.Text;
                asked[minute / (24 * 60)]++;
                open[device] = text.Id;
                if (isAnswered)
                {
                    Assert.Null(played.Monitor.Requests.Answer(device, $$"""{"id":"{{text.Id}}","class":"healthy"}"""));
                    var answer = played.TakeAnswer();
                    played.Monitor.Requests.Judge(answer, [], isFitDue: false);
                }
            }
        }

        return asked;
    }
}
