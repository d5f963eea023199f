using System.Buffers.Binary;
using System.IO.Hashing;
using System.Text;
using FlameEdge.Fuzzing.Running;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Media;
using FlameEdge.Telemetry.Payloads;
using FlameEdge.Testing.Samples;

namespace FlameEdge.Fuzzing.Targets;

/// <summary>Messages of cameras and microphones, from their bytes through the decoders to rows. No exception may leave them.</summary>
internal static class MediaParsers
{
    // A few bytes can hold a frame of one colour. The managed heap of the smallest gateway has this size.
    private const long SpareBytes = 128 << 20;

    private static readonly byte[] s_clip = new WavBytes().Of(Enumerable.Range(0, 64).Select(static at => Math.Sin(at)));

    private static readonly byte[][] s_blocks =
    [
        [10, 200],
    ];

    public static Parser[] All() =>
        [
            Of("JPEG message", "images", share: 4, () => [.. Made("*.jpg"), PictureBytes.Jpeg(s_blocks, 6, new byte[12])]),
            Of("PNG message", "images", share: 2, () => [.. Made("*.png"), PictureBytes.Grey([1, 2], [3, 4])], WithChecksums),
            Of("BMP and TIFF message", "images", share: 2, () => [.. Made("*.bmp"), .. Made("*.tif"), PictureBytes.Tiff([1, 2])]),
            Of("WAV message", "wav", share: 1, () => [s_clip, new WavBytes(24, 2) { IsExtensible = true }.Of(new double[128])]),
            Of("base64 message", "wav", share: 1, () => [.. Texts(Convert.ToBase64String(s_clip)).Select(Encoding.UTF8.GetBytes)]),
        ];

    private static string[] Texts(string base64) =>
        [base64, $$"""{"state":"ok","a":[{"clip":"data:audio/wav;base64,{{base64.Replace("/", @"\/", StringComparison.Ordinal)}}"}]}"""];

    // make.py in that folder has written them. The fuzzer runs in the top folder of the repository.
    private static IEnumerable<byte[]> Made(string pattern) =>
        Directory
            .EnumerateFiles(Path.Combine("tests", "FlameEdge.Fuzzing", "Pictures"), pattern)
            .Order(StringComparer.Ordinal)
            .Select(File.ReadAllBytes);

    private static Parser Of(string name, string format, double share, Func<IEnumerable<byte[]>> seeds, Func<byte[], byte[]>? mend = null)
    {
        var settings = new TelemetrySettings
        {
            Format = format,
            Window = new() { Samples = format == "wav" ? 32 : null },
            Classes = ["ok", "worn"],
            Label = new() { Field = "state" },
        };
        return new(name, "Telemetry.Media Telemetry.Payloads.MediaPayload", seeds, input =>
        {
            MediaSigns.FormatOf(input);
            new MediaPayload(settings, settings.Media!).Read("line", mend?.Invoke(input) ?? input, new()); // Both formats have a form.
        }) { SpareBytes = SpareBytes };
    }

    // A wrong checksum would reject almost every changed chunk.
    private static byte[] WithChecksums(byte[] input)
    {
        var png = input.ToArray();
        for (var rest = png.AsSpan(Math.Min(8, png.Length)); rest.Length >= 12; )
        {
            var length = BinaryPrimitives.ReadUInt32BigEndian(rest);
            if (length > rest.Length - 12)
            {
                break;
            }

            BinaryPrimitives.WriteUInt32BigEndian(rest[(8 + (int)length)..], Crc32.HashToUInt32(rest.Slice(4, 4 + (int)length)));
            rest = rest[(12 + (int)length)..];
        }

        return png;
    }
}
