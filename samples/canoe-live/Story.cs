using System.Collections.Concurrent;
using System.Text.Json.Nodes;

namespace CanoeLive;

/// <summary>Prints alarms, confirmed answers and the job's log, as any MQTT client could.</summary>
internal sealed class Story
{
    private static readonly TimeSpan s_patience = TimeSpan.FromMinutes(2);
    private readonly ConcurrentQueue<string> _lines = [];
    private readonly Dictionary<string, string> _answers = new(StringComparer.Ordinal);

    /// <summary>What to subscribe to.</summary>
    public static IReadOnlyList<string> Filters =>
        ["flameedge/job/presses/+/event", "flameedge/live/+/+/+/alarm", "flameedge/live/+/+/+/state"];

    public void Say(string line)
    {
        Console.WriteLine($"{TimeProvider.System.GetLocalNow():HH:mm:ss}  {line}");
        _lines.Enqueue(line);
    }

    /// <summary>Takes a message of the broker.</summary>
    public void Take(string topic, string? text)
    {
        var levels = topic.Split('/');
        var message = string.IsNullOrEmpty(text) ? null : JsonNode.Parse(text);
        if (levels[^1] == "alarm" && message is not null)
        {
            Say($"ALARM ({message["severity"]}) {message["text"]}");
        }
        else if (message?["answer"] is { } answer && _answers.GetValueOrDefault(topic) != $"{answer["time"]}")
        {
            _answers[topic] = $"{answer["time"]}";
            Say($"{levels[2]} has kept {answer["rows"]} rows of {answer["class"]}");
        }
        else if ($"{message?["event"]}" == "log" && !$"{message?["text"]}".Contains("; features ", StringComparison.Ordinal))
        {
            Say($"{levels[3]}: {message?["text"]}");
        }
    }

    /// <summary>Waits until a line with this beginning has been printed; false if none comes.</summary>
    public async Task<bool> UntilAsync(string start)
    {
        var began = TimeProvider.System.GetTimestamp();
        while (!_lines.Any(line => line.StartsWith(start, StringComparison.Ordinal)))
        {
            if (TimeProvider.System.GetElapsedTime(began) > s_patience)
            {
                await Console.Error.WriteLineAsync($"'{start}' did not come within {s_patience.TotalMinutes} minutes.");
                return false;
            }

            await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System);
        }

        return true;
    }
}
