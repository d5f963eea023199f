using System.Text;
using FlameEdge.Models;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Testing;
using FlameEdge.Testing.Samples;

namespace FlameEdge.Tests.Telemetry.Media;

/// <summary>A dataset of pictures or clips with the classes <c>ok</c> and <c>worn</c>, and invented files for it.</summary>
internal sealed class PlayedMedia
{
    /// <param name="keys">Further keys, with single quotes.</param>
    public PlayedMedia(string format, string keys = "'label':{'topic':'label','otherwise':'ok'}")
    {
        var reading = Read($"'format':'{format}','classes':['ok','worn'],{keys}");
        Assert.Empty(reading.Refused);
        Settings = reading.Sources[0];
        Intake = new(Settings, new TestClock(), Log.Add);
    }

    public TelemetrySettings Settings { get; }

    public TelemetryIntake Intake { get; }

    public List<string> Log { get; } = [];

    public static TelemetryReading Read(string keys) =>
        TelemetryReading.Read(Encoding.UTF8.GetBytes($"[{{'name':'parts','filter':'line',{keys}}}]".Replace('\'', '"')));

    public static byte[] Picture(ulong seed, int height = 12, int width = 16)
    {
        var random = new PortableRandom(seed);
        var contrast = 20 + random.Below(230);
        byte[][] lines =
        [
            .. Enumerable.Range(0, height).Select(_ => Enumerable.Range(0, 3 * width).Select(_ => (byte)random.Below(contrast)).ToArray()),
        ];
        return PictureBytes.Png(width, colourType: 2, bits: 8, lines);
    }

    public static byte[] Clip(ulong seed, int frames = 3100, int channels = 1, int rateHz = 8000)
    {
        var random = new PortableRandom(seed);
        return new WavBytes(16, channels, rateHz).Of(Enumerable.Range(0, frames * channels).Select(_ => random.Uniform(-0.5, 0.5)));
    }

    public IReadOnlyList<TelemetryRow> Send(byte[] payload) => Intake.Take(new("line", payload));

    public IReadOnlyList<TelemetryRow> Send(string text) => Send(Encoding.UTF8.GetBytes(text));
}
