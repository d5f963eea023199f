namespace FlameEdge.Scenarios.Brokers;

/// <summary>Reads from Linux on which TCP ports a process and its children listen.</summary>
internal static class ListeningPorts
{
    private const string Listening = "0A";
    private static readonly string[] s_tables = ["/proc/net/tcp", "/proc/net/tcp6"];

    public static IReadOnlySet<int> Of(int process)
    {
        var files = Family($"{process}")
            .SelectMany(static id => Read(() => new DirectoryInfo($"/proc/{id}/fd").GetFileSystemInfos()))
            .Select(static file => file.LinkTarget)
            .ToHashSet();
        return s_tables
            .Where(File.Exists)
            .SelectMany(File.ReadLines)
            .Select(static line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Where(columns => columns[3] == Listening && files.Contains($"socket:[{columns[9]}]"))
            .Select(static columns => Convert.ToInt32(columns[1].Split(':')[1], 16))
            .ToHashSet();
    }

    private static IEnumerable<string> Family(string process) =>
        new DirectoryInfo("/proc")
            .EnumerateDirectories()
            .Select(static folder => folder.Name)
            .Where(id => char.IsAsciiDigit(id[0]) && Read(() => File.ReadAllLines($"/proc/{id}/status")).Contains($"PPid:\t{process}"))
            .SelectMany(Family)
            .Append(process);

    private static T[] Read<T>(Func<T[]> read)
    {
        try
        {
            return read();
        }
        catch (IOException)
        {
            return []; // The process has ended.
        }
    }
}
