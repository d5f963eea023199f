using System.Buffers.Binary;
using System.Numerics.Tensors;
using FlameEdge.Diagnostics;
using NAudio.Wave;
using NAudio.Wave.SampleProviders;

namespace FlameEdge.Data.Samples;

/// <summary>Reads the samples of a WAV file from first to last, as numbers from -1 to 1. Not thread-safe.</summary>
internal sealed class WavFile : IDisposable
{
    /// <summary>The most samples of all channels together. An hour of stereo at 96 kHz has 691 million.</summary>
    public const long MaxSamples = 1_000_000_000;

    /// <summary>The most channels.</summary>
    public const int MaxChannels = 64;

    private const int MaxChunks = 1000;
    private readonly WaveFileReader _reader;
    private readonly ISampleProvider _samples;

    // arecord writes 24 bits into the low bytes of 32. All other writers fill the high bits.
    private readonly bool _hasLowBits;

    private WavFile(WaveFileReader reader, WaveFormat format)
    {
        _reader = reader;
        _hasLowBits = reader.WaveFormat is { Encoding: WaveFormatEncoding.Pcm, BitsPerSample: 24 } && format.BitsPerSample == 32;
        Channels = format.Channels;
        RateHz = format.SampleRate;
        Frames = reader.Length / format.BlockAlign;
        var source = new RawSourceWaveStream(reader, format);
        _samples = format.BitsPerSample == 8 ? new Pcm8BitToSampleProvider(source) : source.ToSampleProvider();
    }

    public int Channels { get; }

    /// <summary>Samples a second.</summary>
    public int RateHz { get; }

    /// <summary>The number of samples of each channel.</summary>
    public long Frames { get; }

    /// <summary>Reads the header. The caller disposes the stream.</summary>
    /// <exception cref="InvalidDataException">The file is damaged, cut off or compressed.</exception>
    /// <exception cref="DatasetException">The recording is beyond the limit.</exception>
    public static WavFile Open(string path, Stream file)
    {
        var announced = AnnouncedBytes(file);
        var reader = Guarded(() => new WaveFileReader(file));
        var format = FormatOf(reader.WaveFormat);

        // A recorder that writes to a pipe cannot know the length, and announces one of these.
        var isOpenEnded = announced is 0x7FFFF000 or 0x7FFFFFFF or 0x80000000 or 0xFFFFFFFF && announced > file.Length - file.Position;
        var bytes = (isOpenEnded ? null : announced) ?? reader.Length;
        if (bytes / (format.BitsPerSample / 8) is > MaxSamples and var samples)
        {
            throw SourceFile.Fault(path, $"its header announces {samples} samples, and at most {MaxSamples} are read; split or remove it");
        }

        return bytes <= file.Length - file.Position && bytes == reader.Length
            ? new(reader, format)
            : throw new InvalidDataException("it is shorter than its header announces");
    }

    /// <summary>Reads the next frames: [frames, channels].</summary>
    /// <exception cref="InvalidDataException">The file ends before, or a sample is no number.</exception>
    public void Read(Span<float> frames)
    {
        for (var left = frames; !left.IsEmpty; )
        {
            left = _samples.Read(left) is > 0 and var read ? left[read..] : throw new InvalidDataException("it ends too early");
        }

        foreach (ref var sample in _hasLowBits ? frames : [])
        {
            // The highest byte may have the sign, or be zero.
            sample = (sample * 256) - (sample * 256 >= 1 ? 2 : 0);
        }

        if (!frames.IsEmpty && !TensorPrimitives.IsFiniteAll<float>(frames))
        {
            throw new InvalidDataException("a sample is not a finite number");
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _reader.Dispose();

    // The format of the bytes that hold a sample. 12 and 20 bits are read as the 16 and 24 that they fill.
    private static WaveFormat FormatOf(WaveFormat stated)
    {
        var encoding = stated switch
        {
            WaveFormatExtensible extensible => (WaveFormatEncoding)
                BinaryPrimitives.ReadUInt16LittleEndian(extensible.SubFormat.ToByteArray()),
            WaveFormatExtraData { Encoding: WaveFormatEncoding.Extensible, ExtraData: { Length: >= 8 } extra } => (WaveFormatEncoding)
                BinaryPrimitives.ReadUInt16LittleEndian(extra.AsSpan(6)),
            _ => stated.Encoding,
        };
        if (stated.Channels is < 1 or > MaxChannels || stated.SampleRate < 1 || stated.BlockAlign % stated.Channels != 0)
        {
            throw new InvalidDataException($"its header is damaged, or it has more than {MaxChannels} channels");
        }

        var bits = 8 * stated.BlockAlign / stated.Channels;
        var unused = bits - stated.BitsPerSample;
        return
            (encoding, bits, unused)
                is
                    (WaveFormatEncoding.Pcm, 8 or 16 or 24 or 32, >= 0 and < 8)
                    or
                    (WaveFormatEncoding.Pcm, 32, 8)
                    or
                    (WaveFormatEncoding.IeeeFloat, 32 or 64, 0)
            ? WaveFormat.CreateCustomFormat(
                encoding,
                stated.SampleRate,
                stated.Channels,
                stated.AverageBytesPerSecond,
                stated.BlockAlign,
                bits
            )
            : throw new InvalidDataException(
                $"its samples are {encoding} with {stated.BitsPerSample} bits; convert it, for example with: ffmpeg -i OLD.wav NEW.wav"
            );
    }

    // The library shortens the data of a file that was cut off, without a word. Null if the size is in another chunk, as in RF64.
    private static long? AnnouncedBytes(Stream file)
    {
        Span<byte> head = stackalloc byte[12];
        var isRiff = file.ReadAtLeast(head, head.Length, throwOnEndOfStream: false) == head.Length && head.StartsWith("RIFF"u8);
        long? bytes = null;
        for (var chunks = 0; isRiff && bytes is null && file.ReadAtLeast(head[..8], 8, throwOnEndOfStream: false) == 8; chunks++)
        {
            long size = BinaryPrimitives.ReadUInt32LittleEndian(head[4..]);
            bytes = head.StartsWith("data"u8) ? size : null;
            if (bytes is null && (chunks == MaxChunks || size > file.Length - file.Position))
            {
                throw new InvalidDataException("its header is damaged");
            }

            file.Position = Math.Min(file.Length, file.Position + size + (size % 2));
        }

        file.Position = 0;
        return bytes;
    }

    // The library reports a damaged header with many kinds of exception.
    private static T Guarded<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception error)
            when (error
                    is FormatException
                        or ArgumentException
                        or InvalidOperationException
                        or ArithmeticException
                        or EndOfStreamException
                        or IndexOutOfRangeException
            )
        {
            throw new InvalidDataException("it is no WAV file, or its header is damaged", error);
        }
    }
}
