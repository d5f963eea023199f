using System.Diagnostics.CodeAnalysis;
using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Topology;

namespace FlameEdge.Data;

/// <summary>Opens a file of a source, unpacks or converts it, and reports each failure in one sentence.</summary>
internal static class SourceFile
{
    /// <summary>The highest compression ratio of Deflate. A gzip file unpacks to at most this many times its size.</summary>
    private const long MaxDeflateRatio = 1032;

    /// <summary>A cache key for the file, which changes when the file changes.</summary>
    /// <remarks>
    /// A restricted folder checks access every time. Its files get their own keys, so they are cached apart from unrestricted reads.
    /// </remarks>
    public static string Stamp(DataFolder folder, string path) => Guarded(path, () =>
        {
            if (!folder.IsEverywhere)
            {
                using var opened = folder.Open(path);
                return $"data folder|{Path.GetFullPath(path)}|{opened.Length}|{File.GetLastWriteTimeUtc(opened.SafeFileHandle).Ticks}";
            }

            var file = new FileInfo(path);
            return file.Exists ? $"{file.FullName}|{file.Length}|{file.LastWriteTimeUtc.Ticks}" : throw Missing(path, inner: null);
        });

    /// <summary>Opens the file and passes its unpacked bytes to <paramref name="read"/>, with an upper bound on their number.</summary>
    /// <exception cref="DatasetException">
    /// The file is missing, unreadable or a broken gzip. This also covers such errors inside <paramref name="read"/>.
    /// </exception>
    public static T Read<T>(DataFolder folder, string path, Func<Stream, long, T> read) => Guarded(path, () =>
        {
            using var file = folder.Open(path);
            if (!file.CanSeek)
            {
                throw Fault(path, "this is a pipe or a device, but the rows must be read twice; save them in a file, and name that file");
            }

            using var converted = ConvertedText.Converter?.Invoke(file, path);
            var length = converted?.Bytes ?? file.Length;
            var report = ReadingProgress.Of(path, length);
            try
            {
                converted?.Report = report;
                return converted is null ? ReadFile(file, path, report, read) : read(converted, length);
            }
            finally
            {
                report?.Invoke(length);
            }
        });

    /// <summary>Creates the exception for a faulty file.</summary>
    /// <param name="place">The file's path, and the line.</param>
    /// <param name="message">What is wrong, and what to do.</param>
    /// <param name="inner">The cause.</param>
    public static DatasetException Fault(string place, DataText message, Exception? inner = null) =>
        DatasetException.Of($"{PlaceOf(place)}: {message}", inner);

    /// <summary>Creates the exception from a constant text, which quotes no data.</summary>
    public static DatasetException Fault(string place, [ConstantExpected] string message, Exception? inner = null) =>
        Fault(place, DataText.Of(message), inner);

    /// <summary>Runs an action on a file, and turns its failures into one-sentence errors.</summary>
    /// <exception cref="DatasetException">The file is missing, unreadable or a broken gzip.</exception>
    public static T Guarded<T>(string path, Func<T> action)
    {
        try
        {
            return action();
        }
        catch (Exception error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            throw Missing(path, error);
        }
        catch (OutOfMemoryException error)
        {
            throw ReadingBudget.Current.TooLarge(path, error);
        }
        catch (RefusedFileException error)
        {
            throw Fault(path, $"{error.Message:shown}", error);
        }
        catch (DecoderFallbackException error)
        {
            throw EncodingFault.OfOne(path, error);
        }
        catch (InvalidDataException error)
        {
            throw Fault(
                path,
                "the gzip data is truncated or broken (or several gzip files were joined); fetch the file again, or pack it anew",
                error
            );
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException)
        {
            throw Fault(path, $"the file cannot be read ({error.Message.ReplaceLineEndings(" ")})", error);
        }
    }

    private static T ReadFile<T>(FileStream file, string path, Action<long>? report, Func<Stream, long, T> read)
    {
        var isPacked = path.EndsWith(".gz", StringComparison.OrdinalIgnoreCase);
        if (isPacked && file.Length == 0)
        {
            throw Fault(path, "the file is empty");
        }

        using var unpacked = isPacked ? new CheckedGzipStream(file) : null;
        using var stream = new StoppableStream(unpacked ?? (Stream)file, ReadingBudget.Current, _ => report?.Invoke(file.Position));
        return read(stream, file.Length * (isPacked ? MaxDeflateRatio : 1));
    }

    // The path of a picture or a recording holds its class, and may tell who or what it shows.
    private static DataText PlaceOf(string place) =>
        SampleFormats.OfFile(place.Split(", second ")[0]) is SampleFormats.Pictures or SampleFormats.Sound
            ? DataText.Of(place, "a file that the gateway's log names")
            : (DataText)$"{place:shown}";

    private static DatasetException Missing(string path, Exception? inner) =>
        Directory.Exists(path)
            ? Fault(path, "this is a folder; name a file in it, or write format: images for pictures and format: wav for recordings", inner)
            : Fault(path, "the file does not exist; check the path", inner);
}
