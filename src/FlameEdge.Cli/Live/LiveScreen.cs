using FlameEdge.Channels;
using FlameEdge.Client.Devices;
using FlameEdge.Diagnostics;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace FlameEdge.Cli.Live;

/// <summary>The content of the terminal screen, and its handling of keys.</summary>
/// <param name="text">Formats the devices.</param>
internal sealed class LiveScreen(DeviceText text)
{
    // The lines that hold no device: empty lines, the table's rule and header, the lines below it, and the cursor's line.
    private const int OtherLines = 9;

    // The reasons get at most a third of the lines, so that most lines show devices.
    private const int PartForReasons = 3;
    private const int LinesOfRefusal = 3;
    private const string Keys = "up, down: select  u: usual  t: test  p: pause 8 h  r: resume  f: forget  q: end";
    private const string PromptKeys = "a: acknowledge  d: repaired  n: note  w: pause for a while  l: limit";
    private readonly DeviceTable _table = new(text);
    private DeviceReading? _forgotten;
    private CommandPrompt? _prompt;
    private string? _askedId;

    /// <summary>The devices on the screen.</summary>
    public DeviceList Devices { get; } = new();

    /// <summary>The result of the last key; empty for none.</summary>
    public string Notice { get; set; } = string.Empty;

    /// <summary>False while the broker is unreachable. The screen may then be out of date.</summary>
    public bool IsConnected { get; set; } = true;

    /// <summary>True after the user has quit.</summary>
    public bool IsOver { get; private set; }

    /// <summary>Handles a key. Returns the request to send, or null.</summary>
    public DeviceRequest? Press(ConsoleKeyInfo key)
    {
        Notice = string.Empty;
        if (_prompt is { } prompt)
        {
            var request = prompt.Press(key);
            _prompt = prompt.IsClosed ? null : prompt;
            return request;
        }

        if (_forgotten is { } device)
        {
            _forgotten = null;
            return char.ToLowerInvariant(key.KeyChar) == 'y' ? new(device, LiveKind.Command, "forget") : null;
        }

        switch (key.Key)
        {
            case ConsoleKey.UpArrow:
                Devices.Move(-1);
                return null;
            case ConsoleKey.DownArrow:
                Devices.Move(1);
                return null;
            case ConsoleKey.PageUp:
                Devices.Move(-10);
                return null;
            case ConsoleKey.PageDown:
                Devices.Move(10);
                return null;
            case ConsoleKey.Home:
                Devices.Move(int.MinValue);
                return null;
            case ConsoleKey.End:
                Devices.Move(int.MaxValue);
                return null;
            default:
                return Act(char.ToLowerInvariant(key.KeyChar));
        }
    }

    /// <summary>Renders the screen for a terminal of this size.</summary>
    public IRenderable Render(int width, int height)
    {
        if (Devices.All.Count == 0)
        {
            _prompt = null;
            return new Rows(
                new Text("No device is watched at this broker. Agents watch their sensors once their configuration has 'monitors'."),
                new Text("q: end")
            );
        }

        var details = Details(Devices.Selected, width - 1, Math.Max(1, (height - OtherLines) / PartForReasons));
        var shown = Devices.Show(height - OtherLines - details.Length);
        string[] below =
        [
            .. details,
            Counts(shown.Count),
            _forgotten is { } device
                ? $"Forget {(device.Id.Device == LiveTopic.All ? $"all devices of {device.Id.Dataset}" : PlainText.Of(device.Name))} "
                    + $"on {device.Id.Agent}, and what is usual? y: yes  any other key: no"
                : Notice,
            _prompt?.Line(width - 1) ?? PromptKeys,
            _prompt?.Help ?? Keys,
        ];
        return new Rows([_table.Of(shown, Devices.Selected?.Id, width), .. below.Select(line => new Text(PlainText.Cut(line, width - 1)))]);
    }

    private string[] Details(DeviceReading? device, int width, int lines)
    {
        var alarm = device?.Alarm?.Value;
        var question = device?.Question?.Value;
        var asked = AnswerKeys.Asked(device);
        _askedId = asked?.Id;
        return
        [
            .. alarm is null ? [] : new[] { PlainText.Of(alarm.Text) },
            .. device?.State?.Value.Note is { Text: not null } note ? Fold(text.Note(note), width).Take(lines) : [],
            .. alarm?.Checks is { } checks ? new[] { DeviceText.Ready(checks) } : [],
            .. (alarm?.Because ?? question?.Because ?? []).Take(lines).Select(DeviceText.Reason),
            .. question is not null && question.Id == _askedId ? new[] { text.Question(question) } : [],
            .. asked is var (_, classes) ? AnswerKeys.Lines(classes, width, lines) : [],
            .. device?.State?.Value.Answer is { Class: not null } kept ? new[] { text.Answer(kept) } : [],
            .. device?.Refusal?.Value is { } refusal ? Fold(text.Refusal(refusal), width).Take(Math.Min(lines, LinesOfRefusal)) : [],
        ];
    }

    // The remedy is at the end of a refusal, so its line is not cut.
    private static IEnumerable<string> Fold(string line, int width) =>
        line.Chunk(Math.Max(1, width)).Select(static part => new string(part));

    private string Counts(int shown) =>
        string.Concat(
            $"devices: {Devices.All.Count}  alarms: {Devices.All.Count(static device => device.Condition == DeviceCondition.Alarm)}",
            Devices.All.Count(static device => device.State?.Value.Incident is { IsOpen: true }) is > 0 and var incidents
                ? $"  incidents: {incidents}"
                : string.Empty,
            Devices.All.Count(static device => device.Question is not null) is > 0 and var open ? $"  questions: {open}" : string.Empty,
            shown < Devices.All.Count ? $"  shown: {shown}" : string.Empty,
            IsConnected ? string.Empty : "  The broker cannot be reached: the table may be out of date."
        );

    private DeviceRequest? Act(char letter)
    {
        if (letter == 'q')
        {
            IsOver = true;
            return null;
        }

        if (Devices.Selected is not { } device)
        {
            return null;
        }

        var request = RequestOf(letter, device);
        var prompt = CommandPrompt.Of(letter, device);
        if (request is null && prompt is null)
        {
            return null;
        }

        if (!Devices.IsSelectedShown)
        {
            // A key must not act on a device that is not on the screen.
            Devices.Move(0);
            Notice = $"{PlainText.Of(device.Name)} is selected; press {letter} again";
            return null;
        }

        if (char.IsAsciiDigit(letter) && AnswerKeys.Asked(device)?.Id != _askedId)
        {
            // The same digit may mean another class in the new question.
            Notice = $"this is a new question; press {letter} again";
            return null;
        }

        if (letter == 'f')
        {
            _forgotten = device;
            return null;
        }

        _prompt = prompt;
        return request;
    }

    private static DeviceRequest? RequestOf(char letter, DeviceReading device) =>
        letter switch
        {
            'u' => new(device, LiveKind.Answer, "usual"),
            't' => new(device, LiveKind.Command, "test"),
            'p' => new(device, LiveKind.Command, "pause 8h"),
            'r' => new(device, LiveKind.Command, "resume"),
            'f' => new(device, LiveKind.Command, "forget"),
            _ => AnswerKeys.Press(letter, device),
        };
}
