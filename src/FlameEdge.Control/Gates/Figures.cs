using System.Globalization;

namespace FlameEdge.Control.Gates;

/// <summary>Formats figures for the gates' reasons, and reads them from the kernel's files.</summary>
internal static class Figures
{
    /// <summary>Formats bytes as decimal megabytes.</summary>
    public static string Megabytes(long bytes) => string.Create(CultureInfo.InvariantCulture, $"{bytes / 1e6:0.#} MB");

    /// <summary>
    /// Reads the number in a one-line kernel file. Returns null if the file is missing, unreadable or has no number (such as <c>max</c>).
    /// </summary>
    public static long? Read(string path) =>
        long.TryParse(Line(path), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var value) ? value : null;

    /// <summary>
    /// Returns the first line of a small file, or null if it cannot be read. Drivers return many kinds of errors while hardware is added or
    /// removed.
    /// </summary>
    public static string? Line(string path)
    {
        try
        {
            using var reader = new StreamReader(File.Open(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete));
            return reader.ReadLine()?.Trim();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Returns the subfolders of a kernel folder, sorted by name. Returns none if the folder is missing.</summary>
    public static IReadOnlyList<string> Folders(string path)
    {
        try
        {
            return [.. Directory.EnumerateDirectories(path).Order(StringComparer.Ordinal)];
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }
}
