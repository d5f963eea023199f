using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Tasklets;

/// <summary>
/// Receives what happens in a job, for a terminal, a broker or a test. Its methods must return at once and must not throw.
/// </summary>
public interface IJobObserver
{
    /// <summary>Receives a line from a worker that should be shown to people.</summary>
    void Say(WorkerId worker, string line);

    /// <summary>
    /// Receives a line about the whole job that should be shown to people, such as a dataset's summary. By default it is ignored.
    /// </summary>
    void Say(string line) { }

    /// <summary>A round is over, and its result is stored.</summary>
    void RoundEnded(WorkerId worker, RoundResult round);

    /// <summary>The score of a round has arrived from the workers. By default nothing happens.</summary>
    void RoundScored(WorkerId worker, RoundResult round) { }

    /// <summary>Progress of a round: how many workers are present, counted and expected.</summary>
    void RoundProgress(WorkerId worker, int round, int present, int counted, int expected);

    /// <summary>A worker reports an event as JSON. By default nothing happens.</summary>
    void Happened(WorkerId worker, JobEvent happened) { }

    /// <summary>The job is over, and a trainer has a model of its own. By default nothing happens.</summary>
    void PersonalModelEnded(WorkerId worker, PersonalModel end) { }

    /// <summary>The job is over.</summary>
    void JobEnded(WorkerId worker, JobEnd end);
}
