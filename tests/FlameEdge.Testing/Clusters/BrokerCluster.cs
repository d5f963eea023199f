using System.Collections.Concurrent;
using System.Globalization;
using System.Text.RegularExpressions;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Testing.Clusters;

/// <summary>Three nodes on loopback, started from the files in <c>brokers</c> with free ports in the place of theirs.</summary>
public abstract partial class BrokerCluster : IAsyncDisposable
{
    /// <summary>Number of nodes.</summary>
    public const int Size = 3;

    private readonly ConcurrentDictionary<int, int> _ports = [];
    private readonly List<ClusterProcess> _processes = [];

    /// <summary>The nodes.</summary>
    public IReadOnlyList<ClusterProcess> Nodes { get; private set; } = [];

    /// <summary>The ports that programs connect to: those of the nodes, or that of a load balancer.</summary>
    public virtual IReadOnlyList<int> Ports => [.. Nodes.Select(static node => node.Port)];

    /// <summary>The broker profile that programs need; null for none.</summary>
    public virtual string? Profile => null;

    public async ValueTask DisposeAsync()
    {
        // The last first: a node of RabbitMQ would start its name server again.
        foreach (var process in Enumerable.Reverse(_processes))
        {
            await process.DisposeAsync();
        }

        GC.SuppressFinalize(this);
    }

    /// <summary>Starts all its programs, and waits until they listen.</summary>
    public abstract Task StartAsync();

    /// <summary>Starts the nodes.</summary>
    /// <param name="node">Makes the node with a number from 1.</param>
    protected Task StartNodesAsync(Func<int, ClusterProcess> node)
    {
        Nodes = [.. Enumerable.Range(1, Size).Select(node)];
        return Task.WhenAll(Nodes.Select(StartOneAsync).ToList());
    }

    /// <summary>Starts a program that ends with the cluster.</summary>
    protected Task StartOneAsync(ClusterProcess process)
    {
        ArgumentNullException.ThrowIfNull(process);
        _processes.Add(process);
        return process.StartAgainAsync();
    }

    /// <summary>The free port that takes the place of one in the files.</summary>
    protected int PortFor(int written) => _ports.GetOrAdd(written, static _ => FreePort.Find());

    /// <summary>Writes a file of the folder <c>brokers</c> into a folder, with free ports. Returns its new path.</summary>
    protected string Copy(string file, string folder, Func<string, string>? change = null)
    {
        var text = File.ReadAllText(Path.Combine(SharedData.RepositoryRoot, "brokers", file));
        var path = Path.Combine(folder, Path.GetFileName(file));
        File.WriteAllText(path, LoopbackPort().Replace(change?.Invoke(text) ?? text, WithFreePort));
        return path;

        string WithFreePort(Match port) =>
            PortFor(int.Parse(port.Value, CultureInfo.InvariantCulture)).ToString(CultureInfo.InvariantCulture);
    }

    [GeneratedRegex(@"(?<=127\.0\.0\.1:)\d+", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex LoopbackPort();
}
