using System.Buffers;
using System.Text;
using FlameEdge.Control.Content;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.CurrentModels;

/// <summary>
/// The copy of the version in use. One file holds a line with its name and SHA-256, and then its predictor, so that both change at once.
/// </summary>
internal sealed class StoredModel(string folder, string job, string? group)
{
    private const int LongestLine = 256;

    public string Path { get; } =
        System.IO.Path.GetFullPath(System.IO.Path.Combine(folder, group is null ? $"{job}.model" : $"{job}.{group}.model"));

    /// <summary>Reads the copy; null if there is none.</summary>
    /// <exception cref="StateException">The file cannot be read, or is damaged.</exception>
    public (string Version, byte[] Predictor)? Read()
    {
        byte[] bytes;
        try
        {
            bytes = File.ReadAllBytes(Path);
        }
        catch (Exception error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new StateException($"{Path} cannot be read: {error.Message}", error);
        }

        var end = bytes.AsSpan(0, Math.Min(bytes.Length, LongestLine)).IndexOf((byte)'\n');
        return
            end > 0
            && Encoding.ASCII.GetString(bytes, 0, end).Split(' ') is [var version, var hash]
            && LearnedModelName.Read(version)?.Job == job
            && ContentExchange.HashOf(bytes.AsSpan(end + 1)) == hash
            ? (version, bytes[(end + 1)..])
            : throw new StateException($"{Path} is damaged");
    }

    /// <summary>Replaces the copy, or removes it for a null version.</summary>
    /// <exception cref="StateException">The folder cannot be written.</exception>
    public void Write(string? version, ReadOnlyMemory<byte> predictor)
    {
        try
        {
            Directory.CreateDirectory(folder);
            if (version is null)
            {
                File.Delete(Path);
                return;
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new StateException($"{Path} cannot be written: {error.Message}", error);
        }

        byte[] content = [.. Encoding.ASCII.GetBytes($"{version} {ContentExchange.HashOf(predictor.Span)}\n"), .. predictor.Span];
        DurableFile.Write(Path, new ReadOnlySequence<byte>(content));
    }
}
