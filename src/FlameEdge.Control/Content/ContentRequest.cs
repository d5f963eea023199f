using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Control.Content;

/// <summary>A request that waits for its answer. It owns the answer's buffer until it is disposed. Thread-safe.</summary>
internal sealed class ContentRequest(WorkerId from, string hash) : IDisposable
{
    private readonly TaskCompletionSource<Message> _answer = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock _gate = new();
    private MessageArrived? _owned;

    public Task<Message> Answer => _answer.Task;

    /// <summary>True if this request waits for that content from that peer.</summary>
    public bool Wants(WorkerId sender, string sent) => sender == from && sent == hash;

    /// <summary>Returns false if the request has an answer or has ended. The caller then still owns the buffer.</summary>
    public bool TryAnswer(MessageArrived answer)
    {
        lock (_gate)
        {
            var isTaken = _answer.TrySetResult(answer.Message);
            _owned = isTaken ? answer : _owned;
            return isTaken;
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            _answer.TrySetCanceled();
            _owned?.Dispose();
            _owned = null;
        }
    }
}
