using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Client.Devices;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Live;

/// <summary>The keys that answer an alarm or a question: a digit for each class, in their order.</summary>
internal static class AnswerKeys
{
    private const int Digits = 9;
    private const int Between = 2;

    /// <summary>
    /// The id and classes that the digit keys answer: those of the device's alarm, or else of its question. Null if it has neither.
    /// </summary>
    public static (string Id, IReadOnlyList<string> Classes)? Asked(DeviceReading? device) =>
        device switch
        {
            { Alarm.Value: { Id: { } id, Classes: { } classes } } when classes.All(static name => name is not null) => (id, classes),
            { Question.Value: var question } => (question.Id, question.Classes),
            _ => null,
        };

    /// <summary>The keys and what they mean, in columns.</summary>
    /// <param name="classes">The possible answers.</param>
    /// <param name="width">The maximum length of a line.</param>
    /// <param name="lines">The maximum number of lines. Texts are cut until they fit.</param>
    public static IReadOnlyList<string> Lines(IReadOnlyList<string> classes, int width, int lines)
    {
        string[] choices = [.. classes.Take(Digits).Select(static (name, index) => $"{index + 1}: {PlainText.Of(name)}"), "u: usual"];
        var widest = choices.Max(static choice => choice.Length) + Between;
        for (var count = 1; ; count++)
        {
            var columns = (choices.Length + count - 1) / count;
            var cell = Math.Clamp(width / columns, Between + 2, widest);
            if (count >= lines || cell == widest)
            {
                return
                [
                    .. choices
                        .Chunk(columns)
                        .Select(line =>
                            string.Concat(line.Select(choice => PlainText.Cut(choice, cell - Between).PadRight(cell))).TrimEnd()
                        ),
                ];
            }
        }
    }

    /// <summary>The answer that a key gives; null for a key without a class.</summary>
    public static DeviceRequest? Press(char key, DeviceReading device)
    {
        var index = key - '1';
        if (index is < 0 or >= Digits || Asked(device) is not var (id, classes) || index >= classes.Count)
        {
            return null;
        }

        var answer = new JsonObject { ["id"] = id, ["class"] = classes[index] };
        return new(device, LiveKind.Answer, answer.ToJsonString()) { Words = classes[index] };
    }
}
