using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Cli.Live;
using FlameEdge.Client.Devices;
using FlameEdge.Live;
using FlameEdge.Topology;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace FlameEdge.Cli.Tests.Live;

/// <summary>Messages of monitors as agents post them, and what a terminal shows of them.</summary>
internal static class Devices
{
    private static readonly DateTimeOffset s_noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    public static LiveMessage StateOf(
        string device,
        string agent = "line-1",
        string? name = null,
        string text = "",
        DateTimeOffset? paused = null
    ) =>
        Message(
            device,
            agent,
            LiveKind.State,
            JsonSerializer.Serialize(
                new LiveState
                {
                    Device = name ?? device,
                    Unusual = 0.4,
                    Alarm = text.Length > 0,
                    Text = text,
                    Since = s_noon,
                    Paused = paused,
                },
                LiveJson.Default.LiveState
            )
        );

    public static LiveMessage AlarmOf(string device, string text, string severity = "major", params LiveReason[] because) =>
        Message(
            device,
            "line-1",
            LiveKind.Alarm,
            JsonSerializer.Serialize(new LiveAlarm(text, severity, s_noon, "unusual", because), LiveJson.Default.LiveAlarm)
        );

    public static LiveMessage QuestionOf(string device, string id, params string[] classes) =>
        Message(
            device,
            "line-1",
            LiveKind.Question,
            JsonSerializer.Serialize(new LiveQuestion(id, s_noon, classes[^1], 0.55, classes, []), LiveJson.Default.LiveQuestion)
        );

    public static LiveMessage Message(string device, string agent, LiveKind kind, string json) =>
        new(new(new AgentId(agent), "presses", device, kind), Encoding.UTF8.GetBytes(json));

    /// <summary>The devices that these messages describe.</summary>
    public static IReadOnlyList<DeviceReading> Of(params LiveMessage[] messages)
    {
        var picture = new LivePicture();
        Array.ForEach(messages, message => picture.Take(message));
        return [.. picture.Devices];
    }

    /// <summary>What a terminal of this size shows, line by line, and what it is sent.</summary>
    public static string Shown(IRenderable picture, int width = 100)
    {
        using var output = new StringWriter();
        var console = AnsiConsole.Create(new AnsiConsoleSettings { Ansi = AnsiSupport.No, Out = new AnsiConsoleOutput(output) });
        console.Profile.Width = width;
        console.Write(picture);
        return output.ToString();
    }
}
