using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Testing;

/// <summary>Keeps what workers tell, for a test to look at.</summary>
public sealed class RecordingObserver : IJobObserver
{
    private readonly Lock _gate = new();
    private readonly List<string> _lines = [];
    private readonly List<RoundResult> _rounds = [];
    private readonly List<RoundResult> _scored = [];
    private readonly Dictionary<string, PersonalModel> _personal = [];
    private readonly List<(WorkerId Worker, JobEvent Event)> _events = [];

    /// <summary>What roles told, in order.</summary>
    public IReadOnlyList<(WorkerId Worker, JobEvent Event)> Events
    {
        get
        {
            lock (_gate)
            {
                return [.. _events];
            }
        }
    }

    /// <summary>The lines for people, in order.</summary>
    public IReadOnlyList<string> Lines
    {
        get
        {
            lock (_gate)
            {
                return [.. _lines];
            }
        }
    }

    /// <summary>How the job ended; null while it has not.</summary>
    public JobEnd? End { get; private set; }

    /// <summary>Clients' own models, as they were told.</summary>
    public IReadOnlyDictionary<string, PersonalModel> Personal
    {
        get
        {
            lock (_gate)
            {
                return new Dictionary<string, PersonalModel>(_personal);
            }
        }
    }

    /// <summary>Runs when a round has ended, in the aggregator's thread.</summary>
    public Action<RoundResult>? OnRound { get; init; }

    /// <summary>Rounds that ended in this process, in order.</summary>
    public IReadOnlyList<RoundResult> Rounds
    {
        get
        {
            lock (_gate)
            {
                return [.. _rounds];
            }
        }
    }

    /// <inheritdoc/>
    public void Say(WorkerId worker, string line)
    {
        lock (_gate)
        {
            _lines.Add(line);
        }
    }

    /// <inheritdoc/>
    public void Say(string line) => Say(default, line);

    /// <inheritdoc/>
    public void RoundEnded(WorkerId worker, RoundResult round)
    {
        lock (_gate)
        {
            _rounds.Add(round);
        }

        OnRound?.Invoke(round);
    }

    /// <summary>Records as they were once devices had scored their models, in order.</summary>
    public IReadOnlyList<RoundResult> Scored
    {
        get
        {
            lock (_gate)
            {
                return [.. _scored];
            }
        }
    }

    /// <inheritdoc/>
    public void RoundScored(WorkerId worker, RoundResult round)
    {
        lock (_gate)
        {
            _scored.Add(round);
        }
    }

    /// <inheritdoc/>
    public void RoundProgress(WorkerId worker, int round, int present, int counted, int expected)
    {
        // Progress is for people.
    }

    /// <inheritdoc/>
    public void Happened(WorkerId worker, JobEvent happened)
    {
        lock (_gate)
        {
            _events.Add((worker, happened));
        }
    }

    /// <inheritdoc/>
    public void PersonalModelEnded(WorkerId worker, PersonalModel end)
    {
        lock (_gate)
        {
            _personal[worker.Value] = end;
        }
    }

    /// <inheritdoc/>
    public void JobEnded(WorkerId worker, JobEnd end) => End = end;
}
