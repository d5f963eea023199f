using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Drift;
using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative;

/// <summary>The help that a site borrows after its last batch, for the classes that it has not met. Not thread-safe.</summary>
/// <remarks>These specialists are not part of the ensemble. So they do not learn, and the site does not pass them on.</remarks>
internal sealed class AheadHelp(SiteSetup setup, Ensemble ensemble, ExampleStore stored, Intake intake) : IRemembered
{
    private readonly List<AheadSpecialist> _specialists = [];
    private readonly List<AheadSpecialist> _lifted = [];

    /// <summary>The specialists, ordered by class.</summary>
    public IReadOnlyList<AheadSpecialist> Specialists => _specialists;

    /// <summary>All specialists that answer above a limit, with those of <see cref="Lift"/>.</summary>
    public IReadOnlyList<AheadSpecialist> Answering => _lifted.Count == 0 ? _specialists : [.. _lifted, .. _specialists];

    /// <summary>The classes with few or no rows, and without a specialist.</summary>
    public IEnumerable<int> Wanted =>
        Enumerable
            .Range(0, stored.ClassCount)
            .Where(label => stored.Seen(label) < DemandBook.KnownFrom)
            .Except(AllStages.Select(static stage => stage.Label));

    /// <summary>False if the site cannot run a further patch.</summary>
    public bool HasRoom =>
        AllStages.Where(static stage => stage.Patched is not null).DistinctBy(static stage => stage.Origin.Content).Count()
        < Intake.MaxPatches;

    private IEnumerable<Stage> AllStages => ensemble.Stages.Concat(_specialists.Select(static one => one.Stage));

    /// <summary>Takes the specialists of a packet that were asked for and pass the guards. Returns a verdict on each.</summary>
    /// <exception cref="Diagnostics.PayloadException">The bytes are not a knowledge packet.</exception>
    public List<Verdict> Take(ReadOnlySpan<byte> packet, string helper, IEnumerable<ulong> asked)
    {
        var wanted = Wanted.Select(label => setup.LabelIds[label]).Intersect(asked).ToHashSet();
        List<Verdict> verdicts = [];
        foreach (var (verdict, stage) in intake.Inspect(packet, helper, wanted))
        {
            if (stage is null || verdict.Refusal is not (null or Refusal.Untested))
            {
                verdicts.Add(verdict);
            }
            else if (AheadSpecialist.Of(stage, stored) is { } specialist)
            {
                _specialists.Add(specialist);
                verdicts.Add(verdict with { Refusal = null });
            }
            else
            {
                verdicts.Add(verdict with { Refusal = Refusal.NotFinite });
            }
        }

        _specialists.Sort(static (one, other) => one.Stage.Label.CompareTo(other.Stage.Label));
        return verdicts;
    }

    /// <summary>Lets the accepted help for a class with few rows also answer as it has arrived. Its fit knows only those rows.</summary>
    public void Lift()
    {
        var young = ensemble.Stages.Where(stage => stored.Seen(stage.Label) < DemandBook.KnownFrom).DistinctBy(static stage => stage.Label);
        _lifted.Clear();
        _lifted.AddRange(young.Select(stage => AheadSpecialist.Of(stage.AsArrived(), stored)).OfType<AheadSpecialist>());
    }

    /// <summary>Removes the specialists that have such an origin.</summary>
    public void Remove(Func<PacketOrigin, bool> isUnwanted)
    {
        _specialists.RemoveAll(one => isUnwanted(one.Stage.Origin));
        _lifted.RemoveAll(one => isUnwanted(one.Stage.Origin));
    }

    /// <summary>Removes all specialists. Their limits hold only for the rows that the site has now.</summary>
    public void Clear() => Remove(static _ => true);

    public void Write(SnapshotWriter writer) => writer.Items(_specialists, one =>
        {
            intake.Write(writer, one.Stage);
            writer.Number(one.Limit);
        });

    public void Read(SnapshotReader reader) =>
        _specialists.AddRange(reader.Items(() => new AheadSpecialist(intake.ReadStage(reader), (float)reader.Number())));
}
