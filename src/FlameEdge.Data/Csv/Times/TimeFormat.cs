using System.Globalization;
using FlameEdge.Diagnostics;

namespace FlameEdge.Data.Csv.Times;

/// <summary>The value of <c>--time-format</c>.</summary>
/// <param name="Pattern">The format in the letters of .NET.</param>
internal sealed record TimeFormat(string Pattern)
{
    private const DateTimeStyles Styles = DateTimeStyles.AssumeUniversal | DateTimeStyles.AllowWhiteSpaces;

    // The letters of strftime, and the capitals of Grafana and of spreadsheets.
    private static readonly string[][] s_spellings =
    [
        .. "%Y=yyyy %y=yy %m=MM %b=MMM %B=MMMM %d=dd %a=ddd %H=HH %I=hh %M=mm %S=ss %f=FFFFFFF %p=tt %z=K Y=y D=d SSS=fff"
            .Split(' ')
            .Select(static pair => pair.Split('=')),
    ];

    // Between separators, a number may lack its leading zero.
    private readonly string[] _patterns =
    [
        Pattern,
        Pattern
            .Replace("dd", "d", StringComparison.Ordinal)
            .Replace("MM", "M", StringComparison.Ordinal)
            .Replace("HH", "H", StringComparison.Ordinal)
            .Replace("hh", "h", StringComparison.Ordinal),
    ];

    /// <summary>Reads the option's value; null without one.</summary>
    /// <exception cref="TopologyException">The format does not give a whole date, or mixes up hours.</exception>
    public static TimeFormat? Of(string? text)
    {
        if (text is null)
        {
            return null;
        }

        var format = new TimeFormat(
            s_spellings.Aggregate(text, static (all, pair) => all.Replace(pair[0], pair[1], StringComparison.Ordinal))
        );
        return format.IsComplete()
            ? format
            : throw new TopologyException(
                $"--time-format '{text}' is no format of a date and a time; write one like 'dd/MM/yyyy HH:mm' or '%d/%m/%Y %H:%M'. "
                    + "MM is the month, mm the minute, and HH the hour from 0 to 23"
            );
    }

    /// <summary>The seconds since 1970 of each row; NaN if its cells have another format.</summary>
    public double[] SecondsOf(CsvTable table, IReadOnlyList<string> columns)
    {
        TextColumn[] texts = [.. columns.Select(name => table.Texts(name) ?? throw CsvFaults.NoColumn(table, name))];
        return
        [
            .. Enumerable
                .Range(0, table.Count)
                .Select(row => (Read(TimeStamps.TextOf(texts, row)) - DateTimeOffset.UnixEpoch)?.TotalSeconds ?? double.NaN),
        ];
    }

    /// <summary>The first column, or else the first two neighbours, whose cells mostly have this format.</summary>
    /// <param name="named">The only columns to try; empty for all.</param>
    /// <exception cref="DatasetException">There is no such column.</exception>
    public string[] Find(CsvTable table, IReadOnlyList<string> named)
    {
        string[] names = [.. table.Columns.Where(static name => name.Length > 0)];
        string[][] choices =
            named.Count > 0
                ?
                [
                    [.. named.Select(table.NameLike)],
                ]
                : [.. names.Chunk(1), .. names.Zip(names.Skip(1), static (date, clock) => new[] { date, clock })];
        return Array.Find(choices, columns => SecondsOf(table, columns).Count(double.IsFinite) * 2 > table.Count)
            ?? throw SourceFile.Fault(table.Path, $"most rows have no time of the form '{Pattern:shown}'; correct --time-format");
    }

    private DateTimeOffset? Read(string text) =>
        DateTimeOffset.TryParseExact(text, _patterns, CultureInfo.InvariantCulture, Styles, out var time) ? time : null;

    private bool IsComplete()
    {
        var probe = new DateTimeOffset(2013, 11, 25, 17, 45, 0, TimeSpan.Zero);
        try
        {
            return Pattern.Length > 1
                && !Pattern.Contains("H:M", StringComparison.Ordinal)
                && Read(probe.ToString(Pattern, CultureInfo.InvariantCulture)) is { } time
                && time.Date == probe.Date
                && (time.Hour == 0 || time.Hour == probe.Hour);
        }
        catch (FormatException)
        {
            return false;
        }
    }
}
