using FlameEdge.Collaborative.Results;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Hosting;

/// <summary>Passes everything on to several observers, in their order.</summary>
internal sealed class ObserverGroup(params IReadOnlyList<IJobObserver> observers) : IJobObserver, ISiteResults
{
    public void Say(WorkerId worker, string line) => Each(observer => observer.Say(worker, line));

    public void Say(string line) => Each(observer => observer.Say(line));

    public void RoundEnded(WorkerId worker, RoundResult round) => Each(observer => observer.RoundEnded(worker, round));

    public void RoundScored(WorkerId worker, RoundResult round) => Each(observer => observer.RoundScored(worker, round));

    public void RoundProgress(WorkerId worker, int round, int present, int counted, int expected) =>
        Each(observer => observer.RoundProgress(worker, round, present, counted, expected));

    public void Happened(WorkerId worker, JobEvent happened) => Each(observer => observer.Happened(worker, happened));

    public void PersonalModelEnded(WorkerId worker, PersonalModel end) => Each(observer => observer.PersonalModelEnded(worker, end));

    public void JobEnded(WorkerId worker, JobEnd end) => Each(observer => observer.JobEnded(worker, end));

    string? ISiteResults.Store(WorkerId worker, SiteResult result) =>
        observers.OfType<ISiteResults>().Select(results => results.Store(worker, result)).FirstOrDefault(static place => place is not null);

    private void Each(Action<IJobObserver> notify)
    {
        foreach (var observer in observers)
        {
            notify(observer);
        }
    }
}
