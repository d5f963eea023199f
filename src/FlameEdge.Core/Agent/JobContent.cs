using System.Buffers;
using System.Security.Cryptography;
using FlameEdge.Channels;
using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Slices;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Agent;

/// <summary>
/// An agent's end of a job's <c>spec</c> channel. It fetches the job's document and files, and sends the checkpoints of the agent's
/// aggregators.
/// </summary>
internal sealed class JobContent : IAsyncDisposable
{
    private static readonly TimeSpan s_fetchBound = TimeSpan.FromSeconds(60);
    private readonly IJobFolders _folders;
    private readonly IReadOnlyList<IChannelBackend> _backends;
    private readonly ContentExchange _exchange;

    private JobContent(AgentId controller, IJobFolders folders, IReadOnlyList<IChannelBackend> backends, ContentExchange exchange)
    {
        _folders = folders;
        _backends = backends;
        _exchange = exchange;
        Controller = controller;
    }

    /// <summary>The controller that serves the content.</summary>
    public AgentId Controller { get; }

    /// <summary>Joins the job's channel.</summary>
    /// <param name="controller">The controller that serves the content.</param>
    /// <param name="find">Returns the content that this agent serves, by its hash.</param>
    /// <param name="differences">
    /// Returns content as its difference from content that the controller has; null if that is not possible.
    /// </param>
    /// <param name="joined">Called each time the controller joins.</param>
    public static async Task<JobContent> OpenAsync(
        AgentCore core,
        JobId job,
        AgentId controller,
        long incarnation,
        Func<string, ReadOnlySequence<byte>?> find,
        Func<string, string, byte[]?> differences,
        Action joined,
        CancellationToken cancellationToken
    )
    {
        var backends = core.Setup.OpenBackends();
        ContentExchange? exchange = null;
        try
        {
            var channel = await backends[0].OpenAsync(ContentEndpoint.OfAgent(job, core.Agent, controller, incarnation), cancellationToken);
            exchange = new ContentExchange((hash, _) => new(find(hash)), channel, core.Setup.Time, told: null, joined: _ => joined())
            {
                Differences = differences,
            };
            await exchange.JoinAsync(cancellationToken);
            return new JobContent(controller, core.Setup.Folders, backends, exchange);
        }
        catch
        {
            await CloseAsync(exchange, backends);
            throw;
        }
    }

    /// <summary>Returns the job's document with its slice and the paths of its files. Fetches those that are not here yet.</summary>
    /// <exception cref="ChannelException">The controller does not hand it over in time.</exception>
    /// <exception cref="TopologyException">The content is not a document of this job.</exception>
    public async Task<(JobDocument Document, JobSlice? Slice, Dictionary<string, string> Files)> DocumentAsync(
        JobKey job,
        string hash,
        CancellationToken cancellationToken
    )
    {
        var path = await FileAsync(job, hash, ".json", cancellationToken);
        var json = await File.ReadAllBytesAsync(path, cancellationToken);
        var document = FleetJson.Read(json, FleetJson.Default.JobDocument);
        if (
            document is null
            || document.Job != job.Job.Value
            || document.Generation != job.Generation
            || !document.Files.Values.All(TaskChecks.IsHash)
            || (document.Start is { } start && !TaskChecks.IsHash(start))
            || (document.Series is { } series && RunName.Read($"{document.Job}.{series}") is null)
        )
        {
            throw new TopologyException($"content {hash[..12]} is not a document of job '{job.Job}', generation {job.Generation}");
        }

        var files = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, content) in document.Files)
        {
            // Keep the extension, because readers recognise compressed files by it.
            files[name] = await FileAsync(job, content, Ending(name), cancellationToken);
        }

        var slice = document.Workers.Count == 0 ? JobSlice.In(json) : null;
        return (slice?.AddTo(document) ?? document, slice, files);
    }

    /// <summary>Fetches content from the controller by its hash.</summary>
    /// <exception cref="ChannelException">The controller does not hand it over in time.</exception>
    public Task<byte[]> FetchAsync(string hash, CancellationToken cancellationToken) =>
        _exchange.FetchAsync(ContentEndpoint.Controller, hash, s_fetchBound, cancellationToken);

    /// <summary>Notifies the controller of a snapshot that it can fetch.</summary>
    /// <exception cref="ChannelException">The controller is offline.</exception>
    public Task OfferCheckpointAsync(CheckpointNote note, CancellationToken cancellationToken) =>
        _exchange.TellAsync(ContentEndpoint.Controller, FleetJson.Write(note, FleetJson.Default.CheckpointNote), cancellationToken);

    public ValueTask DisposeAsync() => CloseAsync(_exchange, _backends);

    // Only letters and digits, because the name is untrusted.
    private static string Ending(string name)
    {
        var ending = Path.GetExtension(name);
        return ending.Length is > 1 and <= 8 && ending.Skip(1).All(char.IsAsciiLetterOrDigit) ? ending : string.Empty;
    }

    private static async ValueTask CloseAsync(ContentExchange? exchange, IReadOnlyList<IChannelBackend> backends)
    {
        if (exchange is not null)
        {
            await exchange.DisposeAsync();
        }

        foreach (var backend in backends)
        {
            await backend.DisposeAsync();
        }
    }

    private static async Task<string> HashOfFileAsync(string path, CancellationToken cancellationToken)
    {
        await using var file = File.OpenRead(path);
        return Convert.ToHexStringLower(await SHA256.HashDataAsync(file, cancellationToken));
    }

    private async Task<string> FileAsync(JobKey job, string hash, string ending, CancellationToken cancellationToken)
    {
        var path = _folders.FileOf(job, hash + ending);
        if (!File.Exists(path) || await HashOfFileAsync(path, cancellationToken) != hash)
        {
            using var content = await _exchange.FetchAsync(ContentEndpoint.Controller, hash, null, s_fetchBound, cancellationToken);
            DurableFile.Write(path, content.Bytes);
        }

        return path;
    }
}
