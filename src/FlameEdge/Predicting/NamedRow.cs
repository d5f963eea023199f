using System.Buffers;
using FlameEdge.Data.Csv;
using FlameEdge.Models.Description;

namespace FlameEdge.Predicting;

/// <summary>
/// Converts a row that a program gives as values by column name. A value means what it means in a file, or is refused. Thread-safe.
/// </summary>
internal sealed class NamedRow
{
    // The model's numbers, then its texts, then the time if the model has calendar features.
    private readonly string[] _columns;
    private readonly RowKeys _keys;
    private readonly NumberInputs _numbers;
    private readonly TextInput[] _texts;
    private readonly RowClock _clock;
    private readonly int[] _calendar;
    private readonly int[] _history;

    public NamedRow(DataDescription description)
    {
        var columns = MeasuredColumns.Of(description);
        var missing = new MissingMarks(description.Missing ?? []);
        _numbers = new(description, columns.Numbers, missing);
        _texts = [.. columns.Texts.Select(column => new TextInput(description, column, missing))];
        _clock = new(description);
        _calendar =
        [
            .. Enumerable
                .Range(0, columns.Numbers.Count)
                .Where(at => description.Features.Any(feature => feature.IsCalendar && feature.Input == columns.Numbers[at])),
        ];
        _history = ChangeFeatures.PlacesOf(description);
        _columns = [.. columns.Numbers, .. columns.Texts, .. _calendar.Length > 0 ? _clock.Columns : []];
        _keys = new(_columns);
    }

    /// <summary>Writes the row's values in the order of the model's <see cref="MeasuredColumns"/>.</summary>
    /// <exception cref="ArgumentException">A column is missing, or holds a value that the model cannot take.</exception>
    public void Read(IReadOnlyDictionary<string, object?> row, Span<float> numbers, Span<string> texts)
    {
        var rented = ArrayPool<object?>.Shared.Rent(_columns.Length);
        try
        {
            var values = rented.AsSpan(0, _columns.Length);
            var inputs = numbers.Length + texts.Length;
            _keys.Find(row, values);
            var seconds = _calendar.Length > 0 ? ReadTime(values, values[inputs..]) : null;
            foreach (var at in _history)
            {
                values[at] = ReferenceEquals(values[at], RowKeys.Absent) ? null : values[at];
            }

            if (AbsentIn(values[..inputs]) >= 0)
            {
                throw new ArgumentException(
                    $"The row {LackOf(row, values[..inputs].ToArray())}. Add what is missing, with null for an unknown value",
                    nameof(row)
                );
            }

            _numbers.Read(values[..numbers.Length], numbers);
            for (var part = 0; seconds is { } time && part < _calendar.Length; part++)
            {
                numbers[_calendar[part]] = (float)CalendarFeatures.ValueOf(_columns[_calendar[part]], time);
            }

            for (var at = 0; at < texts.Length; at++)
            {
                texts[at] = _texts[at].Read(values[numbers.Length + at]);
            }
        }
        finally
        {
            ArrayPool<object?>.Shared.Return(rented, clearArray: true);
        }
    }

    private static int AbsentIn(ReadOnlySpan<object?> values) => values.IndexOf(RowKeys.Absent, ReferenceEqualityComparer.Instance);

    private string LackOf(IReadOnlyDictionary<string, object?> row, object?[] values) =>
        FaultText.AbsentColumns(
            [.. _columns.Take(values.Length).Where((_, at) => ReferenceEquals(values[at], RowKeys.Absent))],
            [.. row.Keys.ExceptBy(_columns, static key => key.Trim(), StringComparer.OrdinalIgnoreCase)]
        );

    // Returns the row's time, or null if it has none. As in a file, the row's own hour and weekday count only without a time.
    private double? ReadTime(Span<object?> row, ReadOnlySpan<object?> time)
    {
        var hasColumns = AbsentIn(time) < 0;
        var seconds = hasColumns ? _clock.SecondsOf(time) : null;
        var isKnown = seconds is not (null or double.NaN);
        foreach (var at in _calendar)
        {
            var isAbsent = ReferenceEquals(row[at], RowKeys.Absent);
            if (isAbsent && seconds is null)
            {
                var names = string.Join("' and '", _clock.Columns);
                throw new ArgumentException(
                    $"The model needs '{_columns[at]}'{(hasColumns ? ", and the row's time is not clear" : "")}. "
                        + $"Give '{names}' as a DateTime, a DateTimeOffset or a text like 2025-01-31 14:05",
                    nameof(row)
                );
            }

            // .NET counts the days from Sunday.
            row[at] =
                isAbsent || isKnown ? null
                : row[at] is DayOfWeek day && _columns[at] == CalendarFeatures.Weekday ? ((int)day + 6) % 7
                : row[at];
        }

        return isKnown ? seconds : null;
    }
}
