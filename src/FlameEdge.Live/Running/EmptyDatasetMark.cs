using FlameEdge.Live.Devices;
using FlameEdge.State;

namespace FlameEdge.Live.Running;

/// <summary>Stores that a dataset gets no values, so that a restart does not end its alarm.</summary>
internal sealed class EmptyDatasetMark(DatasetMonitor monitor, IStateStore state)
{
    private const string Collection = "live_empty";

    private bool? _isStored;

    /// <summary>Restores the mark at the first call, and stores its changes after that.</summary>
    public async Task TurnAsync(CancellationToken cancellationToken)
    {
        if (_isStored is null)
        {
            monitor.Overview.IsEmpty |= await state.ReadAsync(Collection, monitor.Terms.Dataset, cancellationToken) is not null;
        }
        else if (_isStored != monitor.Overview.IsEmpty)
        {
            var mark = _isStored.Value ? default(ReadOnlyMemory<byte>?) : "true"u8.ToArray();
            await state.CommitAsync([new(Collection, monitor.Terms.Dataset, mark)], cancellationToken);
        }

        _isStored = monitor.Overview.IsEmpty;
    }
}
