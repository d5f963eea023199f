using System.Globalization;
using FlameEdge.Cli.Plots;
using ScottPlot;
using SkiaSharp;

namespace FlameEdge.Cli.Replaying;

/// <summary>Draws the signals of a recording one below the other, with the alarms, the known faults and the score.</summary>
internal sealed class AlarmPicture(ReplayOutcome outcome, SignalTraces signals)
{
    private const int Width = 1400,
        PanelHeight = 130,
        HeadHeight = 44,
        MaxPanels = 20,
        MaxDevices = 6;
    private const int Left = 90,
        Right = 50,
        Above = 22,
        Below = 26,
        TextSize = 14;

    // Higher scores are cut off, so that the limit stays visible.
    private const double HighestScore = 3;

    // A brief alarm is drawn as this share of the width, so that it can be seen.
    private const double Narrowest = 0.002;

    // Known faults are a bar of this share of a panel's height.
    private const double BarShare = 0.08;

    private static readonly Color s_signal = Color.FromHex("#1f5fa8"),
        s_ink = Color.FromHex("#333333");
    private static readonly Color s_alarm = Color.FromHex("#e4572e").WithAlpha(.35),
        s_silence = Colors.Black.WithAlpha(.09);
    private static readonly Color s_fault = Color.FromHex("#1b9e77");

    private readonly double _first = XOf(outcome.Setup.Rows.First);
    private readonly double _length = Math.Max(XOf(outcome.Setup.Rows.Last) - XOf(outcome.Setup.Rows.First), 1.0 / TimeSpan.MinutesPerDay);

    /// <summary>
    /// Writes a PNG file. If there are too many devices or signals, it shows those with the most alarms, and notes this in its first line.
    /// </summary>
    public void Write(string path)
    {
        var names = outcome.Setup.Plan.Devices;
        var fields = outcome.Setup.Rows.Fields;
        var devices = Enumerable
            .Range(0, names.Count)
            .OrderByDescending(device => outcome.Unusual.Count(alarm => alarm.Device == names[device]))
            .Take(MaxDevices)
            .Order()
            .ToList();
        var each = Math.Min(fields.Count, (MaxPanels / devices.Count) - 1);
        var panels = devices
            .SelectMany(device => FieldsOf(device, each).Append(SignalTraces.Score).Select(field => (device, field)))
            .ToList();
        using var surface = SKSurface.Create(new SKImageInfo(Width, HeadHeight + (panels.Count * PanelHeight)));
        using var panel = SKSurface.Create(new SKImageInfo(Width, PanelHeight));
        surface.Canvas.Clear(SKColors.White);
        var part =
            each < fields.Count || devices.Count < names.Count
                ? $"   Shown: {devices.Count} of {names.Count} devices and {each} of {fields.Count} values, those with the most alarms."
                : string.Empty;
        DrawHead(surface.Canvas, $"Times in UTC.{part}");
        foreach (var (place, (device, field)) in panels.Index())
        {
            using var plot = PanelOf(device, field);
            plot.Render(panel.Canvas, Width, PanelHeight);
            surface.Canvas.DrawSurface(panel, 0, HeadHeight + (place * PanelHeight));
        }

        PlotAppearance.Save(surface, path);
    }

    private static double XOf(DateTimeOffset time) => time.UtcDateTime.ToOADate();

    private IEnumerable<int> FieldsOf(int device, int count)
    {
        var reasons = outcome
            .Unusual.Where(alarm => alarm.Device == outcome.Setup.Plan.Devices[device])
            .SelectMany(static alarm => alarm.Alarm.Because.Take(1))
            .Select(static reason => $"{reason.Value} ")
            .ToList();
        return outcome
            .Setup.Rows.Fields.Index()
            .OrderByDescending(field => reasons.Count(reason => reason.StartsWith($"{field.Item} ", StringComparison.Ordinal)))
            .Take(count)
            .Select(static field => field.Index)
            .Order();
    }

    private void DrawHead(SKCanvas canvas, string remark)
    {
        using var face = PlotFont.Open();
        using var font = new SKFont(face, TextSize);
        using var paint = new SKPaint { IsAntialias = true };
        var x = (float)Left;
        var y = (HeadHeight + TextSize) / 2f;
        (Color Color, string Text)[] keys =
        [
            (s_alarm, "alarm"),
            (s_silence, "values missing"),
            (s_fault, "known fault"),
            (Colors.White, remark),
        ];
        foreach (var (color, text) in keys.Where(key => key.Color != s_fault || outcome.Score is not null))
        {
            paint.Color = color.ToSKColor();
            canvas.DrawRect(x, y - TextSize + 2, TextSize, TextSize, paint);
            paint.Color = s_ink.ToSKColor();
            canvas.DrawText(text, x + (1.5f * TextSize), y, SKTextAlign.Left, font, paint);
            x += font.MeasureText(text) + (3 * TextSize);
        }
    }

    private Plot PanelOf(int device, int field)
    {
        var name = outcome.Setup.Plan.Devices[device];
        var isScore = field == SignalTraces.Score;
        var points = signals.LineOf(device, field).Select(point => new Coordinates(XOf(point.Time), point.Value)).ToArray();
        var values = points.Select(static point => point.Y).Where(double.IsFinite).DefaultIfEmpty().ToList();
        var margin = Math.Max(values.Max() - values.Min(), Math.Max(Math.Abs(values[0]), 1) / 1e5) / 10;
        var (low, high) = isScore ? (0, HighestScore) : (values.Min() - margin, values.Max() + margin);
        var plot = PlotAppearance.Begin();
        plot.Axes.DateTimeTicksBottom().TickGenerator = new ScottPlot.TickGenerators.DateTimeAutomatic { LabelFormatter = LabelOf };
        PlotAppearance.Label(
            plot,
            $"{name}: {(isScore ? "score, where 1 is the limit" : outcome.Setup.Rows.Fields[field])}",
            string.Empty,
            string.Empty
        );
        plot.Axes.Title.Label.FontSize = TextSize;
        plot.Axes.Title.Label.OffsetY = TextSize;
        plot.Axes.Bottom.TickLabelStyle.FontSize = plot.Axes.Left.TickLabelStyle.FontSize = TextSize - 2;
        plot.Layout.Fixed(new PixelPadding(Left, Right, Below, Above));
        foreach (var alarm in outcome.Alarms.Where(alarm => alarm.Device == name))
        {
            Shade(plot, (alarm.From, alarm.To, alarm.IsSilence ? 0 : Narrowest), (low, high), alarm.IsSilence ? s_silence : s_alarm);
        }

        // Smooth edges would take most of the time for a long recording.
        plot.Add.ScatterLine(points, isScore ? s_ink : s_signal).LineStyle.AntiAlias = false;
        if (isScore)
        {
            plot.Add.HorizontalLine(1, 1, s_alarm.WithAlpha(1.0), LinePattern.Dashed);
        }

        foreach (var fault in (outcome.Score?.Faults ?? []).Select(static one => one.Fault).Where(fault => fault.Device == name))
        {
            Shade(plot, (fault.From, fault.To, Narrowest), (high - (BarShare * (high - low)), high), s_fault);
        }

        plot.Axes.SetLimits(_first, _first + _length, low, high);
        return plot;
    }

    private string LabelOf(DateTime time) =>
        time.ToString(
            _length > 10 ? "yyyy-MM-dd"
                : _length > 0.1 ? "MM-dd HH:mm"
                : "HH:mm:ss",
            CultureInfo.InvariantCulture
        );

    private void Shade(
        Plot plot,
        (DateTimeOffset From, DateTimeOffset To, double Least) span,
        (double Low, double High) height,
        Color color
    )
    {
        var shade = plot.Add.Rectangle(
            XOf(span.From),
            Math.Max(XOf(span.To), XOf(span.From) + (span.Least * _length)),
            height.Low,
            height.High
        );
        shade.FillColor = color;
        shade.LineWidth = 0;
    }
}
