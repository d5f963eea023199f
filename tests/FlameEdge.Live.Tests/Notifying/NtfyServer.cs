using System.Diagnostics;
using System.Text.Json.Nodes;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Tests.Live.Notifying;

/// <summary>A real ntfy server on a free loopback port.</summary>
internal sealed class NtfyServer(string program, string folder, int port) : BrokerProcess(folder, port)
{
    public Uri Topic => new($"http://127.0.0.1:{Port}/plant");

    /// <summary>Starts the server, or skips the test without the program.</summary>
    public static Task<NtfyServer> StartAsync()
    {
        var found = (Environment.GetEnvironmentVariable("PATH") ?? string.Empty)
            .Split(Path.PathSeparator)
            .Prepend(Path.Combine(SharedData.RepositoryRoot, "artifacts", "ntfy", "bin"))
            .Select(static place => Path.Combine(place, "ntfy"))
            .FirstOrDefault(File.Exists);
        Assert.SkipWhen(found is null, "ntfy is not installed (run ./test setup)");
        return StartOnFreePortAsync(() =>
            Task.FromResult(new NtfyServer(found, Directory.CreateTempSubdirectory("flameedge-ntfy-").FullName, FreePort.Find()))
        );
    }

    /// <summary>The topic's messages, as an app receives them.</summary>
    public async Task<List<JsonNode>> MessagesAsync()
    {
        using var handler = new SocketsHttpHandler { UseProxy = false };
        using var client = new HttpClient(handler);
        var lines = await client.GetStringAsync(new Uri($"{Topic}/json?poll=1"), TestContext.Current.CancellationToken);
        return [.. lines.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(static line => JsonNode.Parse(line)).OfType<JsonNode>()];
    }

    protected override ProcessStartInfo Command()
    {
        var file = Path.Combine(Folder, "server.yml");
        File.WriteAllLines(file, [$"listen-http: 127.0.0.1:{Port}", "visitor-message-daily-limit: 250", "log-level: error"]);
        return new(program, ["serve", "--config", file]);
    }

    protected override void Forget()
    {
        // It keeps its messages only in memory.
    }
}
