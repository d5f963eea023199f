using System.IO.Hashing;
using System.Text;
using System.Text.Json;
using FlameEdge.Diagnostics;
using FlameEdge.State;

namespace FlameEdge.Telemetry;

/// <summary>A stored document that changes often. Larger documents are written less often, to spare flash memory.</summary>
internal sealed class PacedDocument(IStateStore state, string key, TimeProvider time)
{
    /// <summary>The collection of these documents.</summary>
    public const string Collection = "telemetry_intake";

    private const double BytesPerMinute = 32 << 10;

    // Shorter than the minute between two saves, so that an early timer skips none.
    private const double LeastMinutes = 0.5;

    // Raise it when the order of any stored bytes changes. Bytes in another order are not read.
    private const int Layout = 1;

    private long _savedAt = time.GetTimestamp();
    private double _pauseMinutes = LeastMinutes;

    /// <summary>True if the document may be written again.</summary>
    public bool IsDue => time.GetElapsedTime(_savedAt).TotalMinutes >= _pauseMinutes;

    /// <summary>The bytes that <paramref name="write"/> writes.</summary>
    public static byte[] BytesOf(Action<BinaryWriter> write)
    {
        using var stream = new MemoryStream();
        using var writer = new BinaryWriter(stream, Encoding.UTF8);
        write(writer);
        return stream.ToArray();
    }

    /// <summary>Replaces the stored bytes.</summary>
    public async Task SaveAsync(byte[] bytes, CancellationToken cancellationToken)
    {
        var document = new CheckedBytes(Layout, XxHash3.HashToUInt64(bytes), bytes);
        var json = JsonSerializer.SerializeToUtf8Bytes(document, CheckedBytesJson.Default.CheckedBytes);
        await state.CommitAsync([new(Collection, key, json)], cancellationToken);
        _savedAt = time.GetTimestamp();
        _pauseMinutes = Math.Max(LeastMinutes, json.Length / BytesPerMinute);
    }

    /// <summary>
    /// Passes the stored bytes, if there are any, to <paramref name="read"/>. If they are unreadable, deletes them and returns false.
    /// </summary>
    public async Task<bool> TryLoadAsync(Action<BinaryReader> read, CancellationToken cancellationToken)
    {
        bool isRead;
        try
        {
            isRead = await state.ReadAsync(Collection, key, cancellationToken) is not { } json || TryRead(json, read);
        }
        catch (Exception error) when (error is JsonException or IOException or InvalidDataException or FormatException)
        {
            isRead = false;
        }

        await (isRead ? Task.CompletedTask : DeleteAsync(cancellationToken));
        return isRead;
    }

    /// <summary>Deletes the stored bytes if the disk allows it. Otherwise the next save replaces them.</summary>
    public async Task DeleteAsync(CancellationToken cancellationToken)
    {
        try
        {
            await state.CommitAsync([new(Collection, key, null)], cancellationToken);
        }
        catch (StateException)
        {
            // The next save reports the disk's fault.
        }
    }

    private static bool TryRead(byte[] json, Action<BinaryReader> read)
    {
        var document = JsonSerializer.Deserialize(json, CheckedBytesJson.Default.CheckedBytes);
        if (document is not { Layout: Layout, Bytes: { } bytes } || document.Sum != XxHash3.HashToUInt64(bytes))
        {
            return false;
        }

        using var reader = new BinaryReader(new MemoryStream(bytes), Encoding.UTF8);
        read(reader);
        return true;
    }
}
