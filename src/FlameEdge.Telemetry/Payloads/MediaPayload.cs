using System.Buffers;
using System.Buffers.Text;
using System.IO.Hashing;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Media;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>Reads a message with one picture or clip: the bare file, its base64, or a JSON object with the base64 in a field.</summary>
/// <remarks>No text of a fault quotes the message, because a picture must not reach a log.</remarks>
internal sealed class MediaPayload(TelemetrySettings settings, MediaForm form)
{
    // A document takes 12 bytes for each of its values. Beside a file, a message has few.
    private const int MaxTokens = 1 << 16;
    private const int MaxDepth = 16;

    private readonly DeviceNames _devices = new(settings);
    private readonly JsonPath? _path = settings.Fields is [var field] ? new(field) : null;
    private readonly JsonPath? _label = settings.ClassField is { } label ? new(label) : null;
    private readonly JsonPath[] _device = [.. settings.DeviceFields.Select(static field => new JsonPath(field))];

    private string Kinds => settings.Format == SampleFormats.Sound ? "WAV file" : "JPEG, PNG, BMP or TIFF file";

    /// <summary>The message as the only sample of the dataset's only field. A fault costs only this message.</summary>
    public IReadOnlyList<TelemetrySamples> Read(string topic, ReadOnlyMemory<byte> payload, PayloadFaults faults)
    {
        try
        {
            return ReadWhole(topic, payload, faults) is { } found ? [found] : [];
        }
        catch (Exception error) when (error is InvalidDataException or DatasetException or OutOfMemoryException)
        {
            var why = error is InvalidDataException ? error.Message.TrimEnd('.') : "it needs more memory than is left; send smaller ones";
            faults.Add(form.Noun, () => $"a message of {payload.Length} bytes is not read: {why}");

            // The monitor then reports a camera that sends only damaged frames.
            faults.WithoutSamples.Add((_devices.Of(topic), new(Valued: 0, Missing: 1)));
            return [];
        }
    }

    private TelemetrySamples? ReadWhole(string topic, ReadOnlyMemory<byte> payload, PayloadFaults faults)
    {
        if (payload.Length > MediaLimits.MaxBytes)
        {
            throw new InvalidDataException($"it is larger than {MediaLimits.MaxBytes >> 20} MiB; send smaller ones");
        }

        var text = payload[(payload.Span.StartsWith(Encoding.UTF8.Preamble) ? Encoding.UTF8.Preamble.Length : 0)..].Trim(" \t\r\n\0"u8);
        if (text.Span is [(byte)'{', ..])
        {
            return ReadObject(topic, text, faults);
        }

        return _device.Length > 0
            ? throw new InvalidDataException($"it is not JSON, so it has no '{_device[0].Text}' that names its device")
            : SamplesOf(topic, MediaSigns.OfBase64(text.Span) is null ? payload : Decoded(text.Span), faults);
    }

    private TelemetrySamples? ReadObject(string topic, ReadOnlyMemory<byte> text, PayloadFaults faults)
    {
        try
        {
            using var document = Parse(text);
            var root = document.RootElement;
            var device = _device.Length == 0 ? null : _devices.Of(topic, NameAt, () => JsonNames.OfTexts(root), faults);
            if (_device.Length > 0 && device is null)
            {
                return null;
            }

            var label = _label?.Find(root) is { } given && !IsFile(given) ? JsonItem.TextOf(given) : null;
            return SamplesOf(topic, FileIn(root), faults) with { Device = device, Label = label };

            string? NameAt(int index) => _device[index].Find(root) is { } name && !IsFile(name) ? JsonFields.NameIn(name) : null;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or DecoderFallbackException)
        {
            throw new InvalidDataException("its JSON is damaged or cut off", error);
        }
    }

    private TelemetrySamples SamplesOf(string topic, ReadOnlyMemory<byte> content, PayloadFaults faults)
    {
        if (MediaSigns.OfFile(content.Span) is var format && format != settings.Format)
        {
            throw new InvalidDataException(format is null ? $"it is no {Kinds}" : $"it is no {Kinds}; set 'format' to {format}");
        }

        var media = form.Read(content);
        media.Topic = topic;
        media.Checksum = Crc32.HashToUInt32(content.Span);
        if (media.Warning is { } warning)
        {
            faults.Warn(form.Noun, warning);
        }

        double[] present = [1];
        return new(TimeSeconds: null, [present]) { Media = media };
    }

    private ReadOnlyMemory<byte> FileIn(JsonElement root)
    {
        var found = _path is null ? FirstFileIn(root) : _path.Find(root);
        if (found is not { } element || !IsFile(element))
        {
            throw new InvalidDataException($"{(_path is null ? "no field" : $"no field '{_path.Text}'")} holds a {Kinds} as base64");
        }

        var reader = new Utf8JsonReader(JsonMarshal.GetRawUtf8Value(element));
        reader.Read();
        if (!reader.ValueIsEscaped)
        {
            return Decoded(reader.ValueSpan);
        }

        var plain = new byte[reader.ValueSpan.Length];
        return Decoded(plain.AsSpan(0, reader.CopyString(plain)), into: plain);
    }

    private JsonElement? FirstFileIn(JsonElement element) =>
        element.ValueKind switch
        {
            JsonValueKind.Object => element
                .EnumerateObject()
                .Select(one => FirstFileIn(one.Value))
                .FirstOrDefault(static one => one.HasValue),
            JsonValueKind.Array => element.EnumerateArray().Select(FirstFileIn).FirstOrDefault(static one => one.HasValue),
            _ => FormatOf(element) == settings.Format ? element : null,
        };

    private static bool IsFile(JsonElement element) => FormatOf(element) is not null;

    private static string? FormatOf(JsonElement element) =>
        element.ValueKind == JsonValueKind.String ? MediaSigns.OfBase64(JsonMarshal.GetRawUtf8Value(element)[1..]) : null;

    private static JsonDocument Parse(ReadOnlyMemory<byte> text)
    {
        var reader = new Utf8JsonReader(text.Span, new() { MaxDepth = MaxDepth, AllowTrailingCommas = true });
        for (var tokens = 0; reader.Read(); tokens++)
        {
            if (tokens == MaxTokens)
            {
                throw new InvalidDataException($"its JSON has more than {MaxTokens} parts; send the file as base64, not as a list");
            }
        }

        return JsonDocument.Parse(text, new() { MaxDepth = MaxDepth, AllowTrailingCommas = true });
    }

    // The bytes are fewer than their text, so they can replace it.
    private static ReadOnlyMemory<byte> Decoded(ReadOnlySpan<byte> text, byte[]? into = null)
    {
        text = MediaSigns.WithoutPrefix(text);
        into ??= new byte[text.Length];
        text.CopyTo(into);
        return Base64.DecodeFromUtf8InPlace(into.AsSpan(0, text.Length), out var written) == OperationStatus.Done
            ? into.AsMemory(0, written)
            : throw new InvalidDataException("its base64 is damaged or cut off");
    }
}
