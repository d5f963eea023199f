using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Problems;
using FlameEdge.Diagnostics;
using FlameEdge.State;

namespace FlameEdge.Control.Jobs.Standby;

/// <summary>The state folder of a standby. It always holds one complete state list of the active controller.</summary>
internal sealed class StateCopy(IStateStore state)
{
    private readonly IBlobStore _blobs = state.BlobsOf(ContentEndpoint.Controller);
    private Dictionary<string, string> _jobs = [];
    private string? _self;
    private string? _problems;
    private volatile string? _origin;
    private long _number;
    private long _epoch;

    /// <summary>The epoch with which the state was written; 0 for an empty folder.</summary>
    public long Epoch => Interlocked.Read(ref _epoch);

    /// <inheritdoc cref="ControllerMemory.Origin"/>
    public string? Origin => _origin;

    /// <summary>The controller that had written the state when the folder was opened; null if that is not known.</summary>
    public string? Writer { get; private set; }

    /// <summary>Reads the state that is stored in the folder.</summary>
    public async Task OpenAsync(CancellationToken cancellationToken)
    {
        var self = await state.ReadAsync(ControllerCore.Self, ControllerCore.Self, cancellationToken);
        var memory = FleetJson.ReadStored(self, ControllerJson.Default.ControllerMemory);
        _epoch = memory?.Epoch ?? 0;
        _origin = memory?.Origin;
        Writer = memory?.Writer;
        var problems = await state.ReadAsync(ControllerCore.Self, ProblemRecord.Key, cancellationToken);
        _problems = problems is null ? null : ContentExchange.HashOf(problems);
        _jobs = (await state.ListAsync(ControllerCore.Jobs, cancellationToken)).ToDictionary(
            static job => job.Key,
            static job => ContentExchange.HashOf(job.Value),
            StringComparer.Ordinal
        );
    }

    /// <summary>Fetches the parts of a list that the folder lacks, then replaces the state in one commit.</summary>
    /// <exception cref="FlameEdgeException">A part was not received, or the list must not replace the state.</exception>
    public async Task ReplaceAsync(StateList list, Func<string, Task<byte[]>> fetch, CancellationToken cancellationToken)
    {
        RequireNewer(list);
        var present = (await _blobs.ListAsync(cancellationToken)).ToHashSet(StringComparer.Ordinal);
        foreach (var hash in list.Content.Where(hash => !present.Contains(hash)))
        {
            await _blobs.PutAsync(new(await fetch(hash)), cancellationToken);
        }

        List<StateChange> changes =
        [
            .. _jobs.Keys.Except(list.Jobs.Keys).Select(static job => new StateChange(ControllerCore.Jobs, job, null, IsManifest: true)),
        ];
        foreach (var (job, hash) in list.Jobs.Where(job => job.Value != _jobs.GetValueOrDefault(job.Key)))
        {
            changes.Add(new(ControllerCore.Jobs, job, await fetch(hash), IsManifest: true));
        }

        if (list.Self != _self)
        {
            changes.Add(new(ControllerCore.Self, ControllerCore.Self, await fetch(list.Self), IsManifest: true));
        }

        if (list.Problems != _problems)
        {
            changes.Add(
                list.Problems is { } problems
                    ? new(ControllerCore.Self, ProblemRecord.Key, await fetch(problems))
                    : new(ControllerCore.Self, ProblemRecord.Key, null)
            );
        }

        if (changes.Count > 0)
        {
            await state.CommitAsync(changes, cancellationToken);
        }

        _jobs = new(list.Jobs);
        _self = list.Self;
        _problems = list.Problems;
        _origin = list.Origin;
        _number = list.Number;
        Interlocked.Exchange(ref _epoch, list.Epoch);
        foreach (var hash in present.Except(list.Content))
        {
            await _blobs.DeleteAsync(hash, cancellationToken);
        }
    }

    private void RequireNewer(StateList list)
    {
        // A controller that has lost its folder must not empty the only copy.
        if (_jobs.Count > 0 && list.Origin != _origin)
        {
            throw new StateException(
                $"this folder has {_jobs.Count} jobs from another state. To keep them, start this controller once without --standby. "
                    + "To drop them, delete its state folder"
            );
        }

        if (list.Origin == _origin && (list.Epoch, list.Number).CompareTo((Epoch, _number)) < 0)
        {
            throw new StateException("its state is older than the copy in this folder");
        }
    }
}
