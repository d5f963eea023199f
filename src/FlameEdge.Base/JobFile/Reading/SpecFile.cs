using System.Text;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>Reads the bytes of a job's files. A failure is reported as a problem with the file's name, and is never thrown.</summary>
internal static class SpecFile
{
    /// <summary>The maximum file size, in bytes. It is enough for a million datasets with all of Flame's metadata.</summary>
    public const long MaxBytes = 1 << 30;

    /// <summary>The bytes of a file; null if it cannot be read.</summary>
    public static byte[]? ReadBytes(string path, SpecProblems problems)
    {
        try
        {
            var length = new FileInfo(path).Length;
            if (length > MaxBytes)
            {
                problems.Add(new SpecPosition(path), $"the file has {length} bytes, and the limit is {MaxBytes}; split the job");
                return null;
            }

            return JsonFile.ReadUtf8(path);
        }
        catch (Exception exception) when (exception is FileNotFoundException or DirectoryNotFoundException)
        {
            problems.Add(new SpecPosition(path), "the file does not exist; check the path");
        }
        catch (IOException exception) when (exception.InnerException is DecoderFallbackException)
        {
            problems.Add(new SpecPosition(path), exception.Message);
        }
        catch (Exception exception)
            when (exception is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException)
        {
            problems.Add(
                new SpecPosition(path),
                $"the file cannot be read ({exception.Message.ReplaceLineEndings(" ")}); check the path and its permissions"
            );
        }

        return null;
    }

    /// <summary>Reads a JSON file that must hold a value of type <typeparamref name="T"/>; null if it has problems.</summary>
    internal static T? ReadJson<T>(string path, string wanted, SpecProblems problems)
        where T : SpecNode
    {
        var before = problems.Count;
        var root = ReadBytes(path, problems) is { } bytes ? JsonSpecReader.Read(bytes, path, problems) : null;
        if (root is not T && problems.Count == before)
        {
            problems.Add(root?.Position ?? new SpecPosition(path), $"this is {root?.Kind ?? "nothing"}, but must be {wanted}");
        }

        return root as T;
    }
}
