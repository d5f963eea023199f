using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Cli.Live;
using Microsoft.Extensions.Time.Testing;
using static FlameEdge.Cli.Tests.Live.Devices;

namespace FlameEdge.Cli.Tests.Live;

/// <summary>The picture of <c>live</c>, and its keys.</summary>
public class LiveScreenTests
{
    private readonly LiveScreen _screen = new(new DeviceText(new FakeTimeProvider(new(2026, 3, 1, 13, 0, 0, TimeSpan.Zero))));

    [Fact]
    public void Alarms_come_first_and_the_selection_stays_with_its_device()
    {
        _screen.Devices.Update(Of(StateOf("press-1"), StateOf("press-2"), StateOf("press-3")));
        Press(ConsoleKey.DownArrow);
        _screen.Devices.Update(Of(StateOf("press-3", text: "silent for 30 s")));

        var lines = Lines();
        Assert.Contains("press-3   alarm   0.40      12:00   silent for 30 s", lines[2], StringComparison.Ordinal);
        Assert.StartsWith("  > line-1   presses   press-2   ok", lines[4], StringComparison.Ordinal);
        Assert.Equal("press-2", _screen.Devices.Selected?.Name);
    }

    [Fact]
    public void Measured_values_stand_beside_what_is_expected_with_their_unit()
    {
        const string State =
            """{"device":"press-1","since":"2026-03-01T12:00:00Z","numbers":{"power":{"unit":"kW","value":3.4"""
            + ""","expected":3.1,"forecast":3.9},"flow":{"expected":0.25},"heat":null}}""";
        _screen.Devices.Update(Of(StateOf("press-2"), Message("press-1", "line-1", LiveKind.State, State)));

        var lines = Lines(160);
        Assert.Contains("measured", lines[0], StringComparison.Ordinal);
        Assert.Contains("power 3.4 kW, expected 3.1, forecast 3.9; flow expected 0.25", lines[2], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData('u', LiveKind.Answer, "usual")]
    [InlineData('t', LiveKind.Command, "test")]
    [InlineData('P', LiveKind.Command, "pause 8h")]
    [InlineData('r', LiveKind.Command, "resume")]
    internal void A_key_acts_on_the_selected_device(char key, LiveKind kind, string text)
    {
        _screen.Devices.Update(Of(StateOf("press-1"), StateOf("press-2-a1b2", name: "Press 2")));
        Press(ConsoleKey.DownArrow);

        var request = Press(key);

        // not null: it would fail here
        Assert.Equal((new LiveTopic(new("line-1"), "presses", "press-2-a1b2", kind), text), (request!.Topic, request.Text));
    }

    [Theory]
    [InlineData("a", "acknowledge")]
    [InlineData("aquit for 1 h", "acknowledge quit for 1 h")]
    [InlineData("nÖl fehlt", "note Öl fehlt")]
    [InlineData("w90m", "pause 90m")]
    [InlineData("loil above 80", "limit oil above 80")]
    public void A_typed_command_is_sent_with_Enter_and_dropped_with_Escape(string keys, string command)
    {
        _screen.Devices.Update(Of(StateOf("press-1")));
        Assert.All(keys, key => Assert.Null(Press(key)));
        Press(ConsoleKey.Escape);
        Assert.All($"{keys}🔧", key => Assert.Null(Press(key)));
        Press(ConsoleKey.Backspace);

        Assert.StartsWith($"press-1: {command}", Lines()[^2], StringComparison.Ordinal);
        Assert.Equal(command, _screen.Press(new('\r', ConsoleKey.Enter, shift: false, alt: false, control: false))?.Text);
        Assert.False(_screen.IsOver);
    }

    [Fact]
    public void All_devices_together_are_selected_by_people_only()
    {
        _screen.Devices.Update(Of(StateOf("all")));
        Assert.Equal("all", _screen.Devices.Selected?.Name);
        _screen.Devices.Update(Of(StateOf("press-1")));
        Assert.Equal("press-1", _screen.Devices.Selected?.Name);

        Press(ConsoleKey.UpArrow);
        _screen.Devices.Update(Of(StateOf("press-2")));
        Assert.Equal("all", _screen.Devices.Selected?.Name);
    }

    [Fact]
    public void A_digit_answers_the_question_with_a_class_that_it_lists()
    {
        _screen.Devices.Update(Of(StateOf("press-1"), StateOf("press-2"), QuestionOf("press-2", "w81", "healthy", "worn \"bearing\"")));

        var shown = Shown(_screen.Render(100, 24));
        Assert.Contains("> line-1   presses   press-2   ok ?    0.40      12:00   worn \"bearing\"?", shown, StringComparison.Ordinal);
        Assert.Contains("What was it at 12:00? The model's guess is worn \"bearing\", 55 % sure.", shown, StringComparison.Ordinal);
        Assert.Contains("1: healthy         2: worn \"bearing\"  u: usual", shown, StringComparison.Ordinal);
        Assert.Null(Press('3'));
        Assert.Null(Press('0'));
        var request = Press('2')!; // not null: it would fail here
        using var answer = JsonDocument.Parse(request.Text);
        Assert.Equal(
            (new LiveTopic(new("line-1"), "presses", "press-2", LiveKind.Answer), "worn \"bearing\""),
            (request.Topic, request.Words)
        );
        Assert.Equal(
            ("w81", "worn \"bearing\""),
            (answer.RootElement.GetProperty("id").GetString(), answer.RootElement.GetProperty("class").GetString())
        );
        Assert.Equal("usual", Press('u')?.Text);
    }

    [Fact]
    public void A_digit_never_answers_a_question_that_is_not_yet_on_the_screen()
    {
        _screen.Devices.Update(Of(QuestionOf("press-1", "w81", "healthy", "bearing")));
        _screen.Render(100, 24);
        _screen.Devices.Update(Of(QuestionOf("press-1", "w82", "bearing", "healthy")));

        Assert.Null(Press('1'));
        Assert.Contains("this is a new question; press 1 again", Shown(_screen.Render(100, 24)), StringComparison.Ordinal);
        Assert.Contains("w82", Press('1')?.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("press-1", "press-1")]
    [InlineData("all", "all devices of presses")]
    public void Only_a_yes_forgets_a_device(string device, string named)
    {
        _screen.Devices.Update(Of(StateOf(device)));

        Assert.Null(Press('f'));
        Assert.Contains($"Forget {named} on line-1, and what is usual? y: yes", Shown(_screen.Render(100, 24)), StringComparison.Ordinal);
        Assert.Null(Press('t'));
        Assert.Null(Press('y'));
        Press('f');
        Assert.Equal("forget", Press('y')?.Text);
    }

    [Fact]
    public void A_device_that_is_out_of_sight_is_shown_before_a_key_acts_on_it()
    {
        _screen.Devices.Update(Of([.. Enumerable.Range(10, 40).Select(number => StateOf($"press-{number}"))]));
        _screen.Render(100, 24);
        Press(ConsoleKey.End);
        Press(ConsoleKey.Home);
        _screen.Devices.Update(Of([.. Enumerable.Range(20, 30).Select(number => StateOf($"press-{number}", text: "silent for 30 s"))]));
        Assert.DoesNotContain("press-10", Shown(_screen.Render(100, 24)), StringComparison.Ordinal);

        Assert.Null(Press('u'));
        Assert.Contains("> line-1   presses   press-10", Shown(_screen.Render(100, 24)), StringComparison.Ordinal);
        Assert.Equal("press-10", Press('u')?.Device.Name);
    }

    [Theory]
    [InlineData(40, 16)]
    [InlineData(80, 24)]
    [InlineData(200, 60)]
    public void The_picture_fits_the_terminal(int width, int height)
    {
        var reason = new FlameEdge.Live.LiveReason("vibration.x std", 0.41, [0.08, 0.15]) { AlarmAbove = 0.31 };
        _screen.Devices.Update(
            Of([
                .. Enumerable.Range(10, 80).Select(number => StateOf($"press-{number}", text: new string('x', 300))),
                AlarmOf("press-10", $"press-10: {new string('x', 300)}", "major", reason, reason, reason, reason),
                QuestionOf("press-10", "w81", [.. Enumerable.Range(1, 12).Select(number => $"class {number} {new string('x', 30)}")]),
            ])
        );

        var lines = Shown(_screen.Render(width, height), width).Split('\n');

        Assert.InRange(lines.Length, height - 2, height);
        Assert.All(lines, line => Assert.InRange(line.TrimEnd().Length, 0, width));
        Assert.Contains(lines, line => line.StartsWith("vibration.x std is 0.41, usual is 0.08", StringComparison.Ordinal));
    }

    [Fact]
    public void Text_of_users_is_shown_and_never_obeyed()
    {
        const string Text = "[red]hot[/] \u001b[2J\u009b1m\u202Eabc\r\n\u2028ü 冷";
        var devices = Of(
            StateOf("press-1", name: Text, text: Text),
            AlarmOf("press-1", Text, "major", new FlameEdge.Live.LiveReason(Text, 1, [])),
            QuestionOf("press-1", Text, Text)
        );
        _screen.Devices.Update(devices);

        foreach (
            var shown in new[]
            {
                Shown(_screen.Render(200, 24), 200),
                new DeviceText(TimeProvider.System).Line(devices[0]),
                DeviceJson.Line(devices[0]),
            }
        )
        {
            Assert.Contains("[red]hot[/] ", shown, StringComparison.Ordinal);
            Assert.DoesNotContain(shown, letter => (char.IsControl(letter) && letter is not '\n') || letter is '\u202E' or '\u2028');
        }
    }

    private string[] Lines(int width = 100) =>
        Shown(_screen.Render(width, 24), width)
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Where(line => !string.IsNullOrWhiteSpace(line))
            .ToArray();

    private DeviceRequest? Press(char letter) => _screen.Press(new(letter, ConsoleKey.None, shift: false, alt: false, control: false));

    private void Press(ConsoleKey key) => _screen.Press(new('\0', key, shift: false, alt: false, control: false));
}
