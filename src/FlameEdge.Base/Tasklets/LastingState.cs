using FlameEdge.State;
using FlameEdge.Waiting;

namespace FlameEdge.Tasklets;

/// <summary>An agent's own store, for what must outlast the folders of a job.</summary>
/// <param name="Dataset">The name of the worker's dataset on the agent, which is the same in every run.</param>
/// <param name="Gate">Held during a change, because several workers may have this dataset.</param>
internal sealed record LastingState(IStateStore Store, string Job, string Dataset, AsyncLock Gate);
