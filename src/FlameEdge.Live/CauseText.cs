using System.Globalization;
using System.Text.RegularExpressions;

namespace FlameEdge.Live;

/// <summary>The parts of a cause's text, without the device's name.</summary>
/// <param name="Head">What the cause is, such as <c>unusual</c>.</param>
/// <param name="Lasted">How long it has lasted; null if the text has no duration.</param>
/// <param name="Tail">What follows the duration.</param>
internal sealed partial record CauseText(string Head, TimeSpan? Lasted = null, string Tail = "")
{
    /// <summary>The notice for a gross change.</summary>
    public const string Waiting = "; too large to become usual, so it waits for an answer";

    /// <summary>What follows <c>; outer</c> or <c>; inner</c> in <see cref="Race"/>.</summary>
    public const string RaceMark = " race: ";

    private const string NoticeStart = "; counts as usual after ";

    /// <summary>The words that say whether the cause will become usual; empty for none.</summary>
    public string Notice { get; init; } = string.Empty;

    /// <summary>The words that name a bearing's damaged race; empty for none. They follow the tail.</summary>
    public string Race { get; init; } = string.Empty;

    /// <summary>The text without its notice.</summary>
    public string Words => Lasted is { } lasted ? $"{Head} for {TimeWords.Of(lasted)}{Tail}{Race}" : Timeless;

    /// <summary>The text without its notice and its duration, which are soon out of date.</summary>
    public string Timeless => Head + Tail + Race;

    /// <summary>The notice for this value of <c>acceptAfter</c>.</summary>
    public static string NoticeOf(TimeSpan acceptAfter) => $"{NoticeStart}{TimeWords.Of(acceptAfter)} unless you answer 'unusual'";

    /// <summary>Splits the text of an alarm that was stored, or shortened.</summary>
    /// <param name="name">The name with which the text may begin.</param>
    public static CauseText Split(LiveAlarm cause, string name)
    {
        var text = cause.Text.StartsWith($"{name}: ", StringComparison.Ordinal) ? cause.Text[(name.Length + 2)..] : cause.Text;
        var parts = cause.Is(CauseKind.State) || cause.Is(CauseKind.Limit) ? new(text) : WithDuration(text);
        var last = parts.Lasted is null ? parts.Head : parts.Tail;
        var at = cause.Race is null ? -1 : last.IndexOf($"; {cause.Race}{RaceMark}", StringComparison.Ordinal);
        return at < 0 ? parts
            : parts.Lasted is null ? parts with { Head = last[..at], Race = last[at..] }
            : parts with { Tail = last[..at], Race = last[at..] };
    }

    /// <summary>A copy without the notice, and with this duration if the text has one.</summary>
    public CauseText After(TimeSpan? lasted) => new(Head, Lasted is null ? null : lasted?.Duration() ?? Lasted, Tail) { Race = Race };

    /// <summary>The whole text.</summary>
    public override string ToString() => Words + Notice;

    private static CauseText WithDuration(string text)
    {
        var at = Math.Max(text.LastIndexOf(NoticeStart, StringComparison.Ordinal), text.LastIndexOf(Waiting, StringComparison.Ordinal));
        var end = at >= 0 ? at : text.Length;
        var words = text[..end];
        var found = Duration().Match(words);
        CauseText parts = found.Success ? new(words[..found.Index], TimeOf(found), words[(found.Index + found.Length)..]) : new(words);
        return (parts.Words == words ? parts : new(words)) with { Notice = text[end..] };
    }

    private static TimeSpan TimeOf(Match found)
    {
        var number = int.Parse(found.Groups["number"].ValueSpan, CultureInfo.InvariantCulture);
        return found.Groups["unit"].Value switch
        {
            "s" => TimeSpan.FromSeconds(number),
            "min" => TimeSpan.FromMinutes(number),
            "h" => TimeSpan.FromHours(number),
            _ => TimeSpan.FromDays(number),
        };
    }

    [GeneratedRegex(" for (?<number>[0-9]{1,5}) (?<unit>s|min|h|days)(?=$|[:;,])", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex Duration();
}
