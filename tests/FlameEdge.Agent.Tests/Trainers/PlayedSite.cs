using System.Collections.Concurrent;
using FlameEdge.Models.Loops;
using FlameEdge.Testing;

namespace FlameEdge.Agent.Tests.Trainers;

/// <summary>The site of a child, with a clock that stands still.</summary>
internal sealed class PlayedSite
{
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(77);
    public static readonly TimeSpan Deadline = TimeSpan.FromSeconds(11);

    public TestClock Clock { get; } = new();

    /// <summary>The lines that stay on the gateway.</summary>
    public ConcurrentQueue<string> Logged { get; } = [];

    /// <summary>The lines for the operator.</summary>
    public ConcurrentQueue<string> Said { get; } = [];

    public LoopSite Site =>
        new()
        {
            Trainer = "mine",
            Worker = new("trainer_0"),
            Data = null,
            Settings = "{}",
            Threads = 1,
            Rounds = new() { Patience = Patience, Deadline = Deadline },
            Time = Clock,
            Log = Logged.Enqueue,
            Say = Said.Enqueue,
        };
}
