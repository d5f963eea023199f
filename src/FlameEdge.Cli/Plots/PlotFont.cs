using ScottPlot;
using SkiaSharp;

namespace FlameEdge.Cli.Plots;

/// <summary>The font that is embedded in the program. A bare server has no fonts, and text without a font is not drawn.</summary>
internal sealed class PlotFont : IFontResolver
{
    /// <summary>The font's name in plots.</summary>
    public const string Name = "FlameEdge Plot";

    private static readonly Lazy<bool> s_registration = new(Register);

    private PlotFont() { }

    /// <summary>Makes the font known to the drawing library, once per process; its list of fonts is static.</summary>
    public static void Ensure() => _ = s_registration.Value;

    /// <summary>The font, for text beside a plot.</summary>
    public static SKTypeface Open()
    {
        using var font = typeof(PlotFont).Assembly.GetManifestResourceStream("FlameEdge.Cli.Plots.Fonts.DejaVuSans.ttf");
        return SKTypeface.FromStream(font);
    }

    /// <inheritdoc/>
    public SKTypeface? CreateTypeface(string fontName, FontWeight weight, FontSlant slant, FontSpacing spacing) =>
        fontName == Name ? Open() : null;

    /// <inheritdoc/>
    public SKTypeface? CreateTypeface(string fontName, bool bold, bool italic) =>
        CreateTypeface(fontName, FontWeight.Normal, FontSlant.Upright, FontSpacing.Normal);

    private static bool Register()
    {
        Fonts.FontResolvers.Insert(0, new PlotFont());
        Fonts.Default = Name;
        return true;
    }
}
