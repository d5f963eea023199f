using FlameEdge.Live.Questions;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Follows the hints for one device, and turns a lasting one into a question. Not thread-safe.</summary>
/// <remarks>A hint is a fault that a specialist sees but must not raise. It may be true, so it must not go unnoticed.</remarks>
internal sealed class HintWatch(MonitorRules terms)
{
    private const string Words = "this may be ";
    private const char IdLetter = 'h';
    private const int FewestWindows = 3;
    private static readonly TimeSpan s_askedAgainAfter = TimeSpan.FromDays(1);

    private NeighbourHint? _hint;
    private (TimeSpan Clock, DateTimeOffset Utc) _since;
    private (string Class, TimeSpan At) _asked = (string.Empty, default);
    private int _windows;
    private int _missed;

    /// <summary>The hint of the last windows, under the present name of its class; null for none.</summary>
    public NeighbourHint? Hint => _hint is { } hint && terms.NameOf(hint.Class) is { } name ? hint with { Class = name } : null;

    /// <summary>Takes a window's prediction. Single windows without the hint do not end it.</summary>
    public void Take(NamedClass? named, TimeSpan now, DateTimeOffset utc)
    {
        if (named?.Hint is not { } hint)
        {
            _missed = named?.Class == _hint?.Class ? 0 : Math.Min(_missed + 1, FewestWindows);
            _hint = _missed < FewestWindows ? _hint : null;
            return;
        }

        _since = _hint is null ? (now, utc) : _since;
        _windows = _hint is null ? 1 : Math.Min(_windows + 1, FewestWindows);
        _missed = 0;
        _hint = hint;
    }

    /// <summary>Returns the device's question after this window.</summary>
    /// <param name="open">Its question so far; null for none.</param>
    /// <param name="changeId">The id of the question about a change that still lasts; null for none.</param>
    /// <param name="hasAlarm">True during an alarm for a class or for unusual behaviour, which takes the place of the question.</param>
    public OpenQuestion? Ask(OpenQuestion? open, string? changeId, bool hasAlarm, HistoryRow row, TimeSpan now)
    {
        if (
            Hint is not { IsRelative: true } hint
            || _windows < FewestWindows
            || now - _since.Clock < terms.RaiseAfter
            || terms.QuestionsPerDay == 0
            || terms.IsReplayed
        )
        {
            return open;
        }

        var id = $"{IdLetter}{_since.Utc.ToUnixTimeSeconds()}";
        var text = $"{Words}{hint.Class}, known from {hint.From}";
        var isOfChange = open is not null && open.Text.Id == changeId;
        if (
            hasAlarm
            || open?.Text.Id == id
            || (
                isOfChange ? open?.Text.Guess != "unusual" : terms.NameOf(_asked.Class) == hint.Class && now - _asked.At < s_askedAgainAfter
            )
        )
        {
            return hasAlarm && open?.Text.Id == id ? null : open;
        }

        _asked = (hint.Class, now);
        return isOfChange && open is not null
            ? open with
            {
                Text = open.Text with { Guess = hint.Class, Text = $"{open.Text.Text}; {text}" },
            }
            : new(new(id, _since.Utc, hint.Class, Math.Round(hint.Confidence, 2), terms.AllClasses, []) { Text = text }, row.Values)
            {
                Until = row.Time,
            };
    }

    /// <summary>Gives a question the present name of its guess. One that only asks about a removed or lost class ends.</summary>
    public OpenQuestion? Renamed(OpenQuestion? open, ModelInUse? model)
    {
        if (open is not { Text: var asked })
        {
            return null;
        }

        var name =
            asked.Text?.Contains(Words, StringComparison.Ordinal) == true && model?.HasLost(asked.Guess) == true
                ? null
                : terms.NameOf(asked.Guess);
        if (name == asked.Guess)
        {
            return open;
        }

        var text = name is null
            ? asked.Text?.Split($"; {Words}")[0]
            : asked.Text?.Replace($"{Words}{asked.Guess}", $"{Words}{name}", StringComparison.Ordinal);
        return name is null && text == asked.Text ? null : open with { Text = asked with { Guess = name ?? "unusual", Text = text } };
    }
}
