using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Slices;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Controlling;

/// <summary>
/// The controller's ends of the jobs' <c>spec</c> channels. It serves stored content and fetches the content that agents announce.
/// </summary>
/// <param name="backend">Carries the channels.</param>
/// <param name="blobs">The stored content.</param>
/// <param name="memory">Reads that content for agents.</param>
/// <param name="options">Names and timeouts.</param>
/// <param name="time">The clock for timeouts.</param>
/// <param name="noted">Called with the job, the agent and the note when an agent announces a checkpoint.</param>
internal sealed class JobContentChannels(
    IChannelBackend backend,
    IBlobStore blobs,
    ContentMemory memory,
    ControllerOptions options,
    TimeProvider time,
    Action<string, string, CheckpointNote> noted
) : IAsyncDisposable
{
    // The hash of the last content from each job and agent. The next snapshot differs little from that content.
    private readonly ConcurrentDictionary<(string Job, string Agent), string> _last = [];

    // Fetches read this while the controller's loop changes it.
    private readonly ConcurrentDictionary<string, (ContentExchange Exchange, HashSet<string> Agents)> _exchanges = new(
        StringComparer.Ordinal
    );

    private readonly ConcurrentDictionary<string, JobSlices?> _slices = new(StringComparer.Ordinal);

    /// <summary>Serves these slices of a job in place of the former ones.</summary>
    public void Serve(string job, JobSlices? latest) => _slices[job] = latest;

    /// <summary>Opens, updates and closes channels, so that they connect exactly these agents for exactly these jobs.</summary>
    /// <returns>The jobs whose channel was opened or changed, each with the broker's refusal if there was one.</returns>
    public async Task<List<(string Job, ChannelException? Refusal)>> OpenAsync(
        IReadOnlyDictionary<string, HashSet<string>> wanted,
        long epoch,
        CancellationToken cancellationToken
    )
    {
        foreach (var job in _slices.Keys.Where(job => !wanted.ContainsKey(job)))
        {
            _slices.TryRemove(job, out _);
        }

        foreach (var job in _exchanges.Keys.Where(job => wanted.GetValueOrDefault(job) is not { Count: > 0 }).ToList())
        {
            await CloseAsync(job);
        }

        List<(string, ChannelException?)> changed = [];
        foreach (var (job, agents) in wanted)
        {
            if (agents.Count > 0 && !(_exchanges.TryGetValue(job, out var open) && open.Agents.SetEquals(agents)))
            {
                changed.Add((job, await TryOpenAsync(job, agents, epoch, cancellationToken)));
            }
        }

        return changed;
    }

    /// <summary>Fetches content from an agent and stores it.</summary>
    /// <exception cref="ChannelException">The agent did not send the content in time.</exception>
    public async Task FetchAsync(string job, string agent, string hash, CancellationToken cancellationToken)
    {
        using (var found = await blobs.OpenAsync(hash, cancellationToken))
        {
            if (found is not null)
            {
                return;
            }
        }

        if (!_exchanges.TryGetValue(job, out var open))
        {
            throw new ChannelException($"job '{job}' is deleted, or the broker refuses the controller its subscriptions")
            {
                Fault = ChannelFault.PeerLeft,
            };
        }

        await memory.TidyAfterAsync(await StoreAsync(open.Exchange, job, agent, hash, cancellationToken));
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var job in _exchanges.Keys.ToList())
        {
            await CloseAsync(job);
        }
    }

    // Returns the length of the content.
    private async Task<long> StoreAsync(ContentExchange from, string job, string agent, string hash, CancellationToken cancellationToken)
    {
        using var former = _last.TryGetValue((job, agent), out var name) ? await blobs.OpenAsync(name, cancellationToken) : null;
        var known = former is null ? null : new KnownContent(name!, former.Bytes);
        var worker = ContentEndpoint.WorkerOf(new AgentId(agent));
        using var content = await from.FetchAsync(worker, hash, known, options.FetchTimeout, cancellationToken);
        _last[(job, agent)] = await blobs.PutAsync(content.Bytes, cancellationToken);
        return content.Bytes.Length;
    }

    // A refused channel is closed, so that its subscriptions are free for other jobs.
    private async Task<ChannelException?> TryOpenAsync(string job, HashSet<string> agents, long epoch, CancellationToken cancellationToken)
    {
        try
        {
            if (_exchanges.TryGetValue(job, out var open) && open.Exchange.Placed is { } placed)
            {
                await placed.PlaceAsync(
                    agents.Select(agent => new AgentId(agent)).ToDictionary(ContentEndpoint.WorkerOf),
                    cancellationToken
                );
                _exchanges[job] = (open.Exchange, agents);
                return null;
            }

            await CloseAsync(job);
            await JoinAsync(job, agents, epoch, cancellationToken);
            return null;
        }
        catch (ChannelException refusal) when (refusal.Fault != ChannelFault.Fenced)
        {
            await CloseAsync(job);
            return refusal;
        }
    }

    private async Task JoinAsync(string job, HashSet<string> agents, long epoch, CancellationToken cancellationToken)
    {
        // Epochs only grow, so the channel's members can distinguish this controller from the previous one.
        var endpoint = ContentEndpoint.OfController(
            new JobId(job),
            new AgentId(options.Name),
            agents.Select(agent => new AgentId(agent)),
            epoch
        );
        var channel = await backend.OpenAsync(endpoint with { ReportsRefusals = true, PlacesOnRequest = true }, cancellationToken);
        var exchange = new ContentExchange(
            channel,
            time,
            (hash, token) => FindAsync(job, hash, token),
            (worker, note) => OnCheckpointNote(job, worker, note)
        );
        _exchanges[job] = (exchange, agents);
        await exchange.JoinAsync(cancellationToken);
    }

    private async Task CloseAsync(string job)
    {
        if (_exchanges.TryRemove(job, out var open))
        {
            foreach (var key in _last.Keys.Where(key => key.Job == job))
            {
                _last.TryRemove(key, out _);
            }

            await open.Exchange.DisposeAsync();
        }
    }

    private async ValueTask<ReadOnlyMemory<byte>?> FindAsync(string job, string hash, CancellationToken cancellationToken)
    {
        if (_slices.GetValueOrDefault(job)?.Find(hash) is { } slice)
        {
            return slice;
        }

        var isHash = hash.Length == 64 && hash.All(char.IsAsciiHexDigitLower);
        return isHash ? await memory.ReadAsync(hash, cancellationToken) : null;
    }

    private void OnCheckpointNote(string job, WorkerId worker, ReadOnlyMemory<byte> note)
    {
        if (FleetJson.Read(note.Span, FleetJson.Default.CheckpointNote) is { } checkpoint && checkpoint.IsValid())
        {
            noted(job, worker.Value[..Math.Max(0, worker.Value.LastIndexOf('_'))], checkpoint);
        }
    }
}
