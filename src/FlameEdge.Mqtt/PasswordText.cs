namespace FlameEdge.Mqtt;

/// <summary>Reads a password from the first line of its file.</summary>
internal static class PasswordText
{
    /// <summary>The first line; empty for an empty file.</summary>
    /// <exception cref="IOException">The file cannot be read, or is damaged. Anybody could guess a password of zeros or ones.</exception>
    public static string Read(string file)
    {
        var line = File.ReadLines(file).FirstOrDefault() ?? string.Empty;

        // A letter of another encoding is read as U+FFFD too, so only a run of them shows the ones of erased flash memory.
        return line.Contains("\0\0", StringComparison.Ordinal) || line.Contains(new string('\uFFFD', 8), StringComparison.Ordinal)
            ? throw new IOException("it is damaged; write the password into it again")
            : line;
    }
}
