using System.Globalization;
using FlameEdge.Channels;
using FlameEdge.Client.Devices;
using FlameEdge.Diagnostics;
using FlameEdge.Live;

namespace FlameEdge.Cli.Live;

/// <summary>The line in which a person types the rest of a command, such as a note.</summary>
/// <param name="device">The device that was selected when the line opened.</param>
/// <param name="command">The command's first word.</param>
/// <param name="hint">What to type.</param>
internal sealed class CommandPrompt(DeviceReading device, string command, string hint)
{
    private string _typed = string.Empty;

    /// <summary>True after Enter or Escape.</summary>
    public bool IsClosed { get; private set; }

    /// <summary>The keys, and what to type.</summary>
    public string Help => $"Type {hint}. Enter: send  Esc: cancel";

    /// <summary>The line that a key opens; null for other keys.</summary>
    public static CommandPrompt? Of(char letter, DeviceReading device) =>
        letter switch
        {
            'a' => new(device, "acknowledge", "a note, or nothing"),
            'd' => new(device, "repaired", "what was done, or nothing"),
            'n' => new(device, "note", "a note"),
            'w' => new(device, "pause", "a time, such as 30m, 2h or 3d"),
            'l' => new(device, "limit", "FIELD above 80, FIELD below 2 or FIELD off"),
            _ => null,
        };

    /// <summary>The line, or its end if it is too long.</summary>
    public string Line(int width)
    {
        var line = $"{device.Name}: {command} {_typed}_";
        return PlainText.Of(line[Math.Clamp(line.Length - width, 0, line.Length)..]);
    }

    /// <summary>Handles a key. Returns the request after Enter; otherwise null.</summary>
    public DeviceRequest? Press(ConsoleKeyInfo key)
    {
        IsClosed = key.Key is ConsoleKey.Enter or ConsoleKey.Escape;
        if (key.Key == ConsoleKey.Backspace)
        {
            _typed = _typed[..StringInfo.ParseCombiningCharacters(_typed).LastOrDefault()];
        }
        else if (!char.IsControl(key.KeyChar) && _typed.Length < LiveNote.LongestText)
        {
            _typed += key.KeyChar;
        }

        return key.Key == ConsoleKey.Enter ? new(device, LiveKind.Command, $"{command} {_typed}".Trim()) : null;
    }
}
