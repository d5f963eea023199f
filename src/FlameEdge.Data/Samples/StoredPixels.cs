using FlameEdge.Files;

namespace FlameEdge.Data.Samples;

/// <summary>Keeps decoded pictures in a temporary file, so that they need neither memory nor a second decoding.</summary>
/// <remarks>One thread adds all pictures before any is read. The file ends with the last reference to this object.</remarks>
internal sealed class StoredPixels(ScratchFile file, int bytesEach)
{
    // The temporary folder may be in memory, or on flash that wears.
    private const int MemoryShare = 8;

    // The results of the run may need the same disk.
    private const int DiskShare = 2;

    /// <summary>Room for some pictures; null if they are too many, or without a temporary folder.</summary>
    /// <remarks>An agent has no memory to spare for a folder in memory.</remarks>
    public static StoredPixels? For(int count, PictureForm form)
    {
        try
        {
            var folder = Path.GetTempPath();
            var drive = new DriveInfo(folder);
            var limit = ReadingBudget.Current.LimitBytes;
            var most = MostBytes(limit ?? GC.GetGCMemoryInfo().TotalAvailableMemoryBytes, drive.AvailableFreeSpace);
            return count * form.Bytes > most || (limit is not null && drive.DriveType == DriveType.Ram)
                ? null
                : new(new(folder, static error => error), (int)form.Bytes);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return null;
        }
    }

    /// <summary>The largest file for a machine with this memory, and this free space in its temporary folder.</summary>
    public static long MostBytes(long memoryBytes, long freeBytes) => Math.Min(memoryBytes / MemoryShare, freeBytes / DiskShare);

    /// <summary>Stores a picture, and returns the function that reads it; null if the disk is full.</summary>
    public Func<byte[]>? Add(byte[] pixels)
    {
        var start = file.Length;
        try
        {
            file.Append(pixels);
            return () => Read(start);
        }
        catch (IOException)
        {
            return null;
        }
    }

    private byte[] Read(long start)
    {
        var pixels = new byte[bytesEach];
        using var stream = file.OpenRead(start);
        stream.ReadExactly(pixels);
        return pixels;
    }
}
