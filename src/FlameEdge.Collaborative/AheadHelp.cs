using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Drift;
using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative;

/// <summary>The help that a site borrows after its last batch, for the classes of which it has few rows. Not thread-safe.</summary>
/// <remarks>
/// These specialists are not part of the ensemble. So they do not learn, and the site does not pass them on. The help that the site got
/// while it learned has no part in its final model, and so takes no room here.
/// </remarks>
internal sealed class AheadHelp(SiteSetup setup, ExampleStore stored, Intake intake) : IRemembered
{
    private readonly List<AheadSpecialist> _specialists = [];

    /// <summary>The specialists, ordered by class.</summary>
    public IReadOnlyList<AheadSpecialist> Specialists => _specialists;

    /// <summary>The classes with few or no rows, and without a specialist.</summary>
    public IEnumerable<int> Wanted =>
        Enumerable
            .Range(0, stored.ClassCount)
            .Where(label => stored.Seen(label) < DemandBook.KnownFrom)
            .Except(Stages.Select(static stage => stage.Label));

    /// <summary>False if the site cannot run a further patch.</summary>
    public bool HasRoom =>
        Stages.Where(static stage => stage.Patched is not null).DistinctBy(static stage => stage.Origin.Content).Count()
        < Intake.MaxPatches;

    private IEnumerable<Stage> Stages => _specialists.Select(static one => one.Stage);

    /// <summary>Takes the specialists of a packet that were asked for and pass the guards. Returns a verdict on each.</summary>
    /// <exception cref="Diagnostics.PayloadException">The bytes are not a knowledge packet.</exception>
    public List<Verdict> Take(ReadOnlySpan<byte> packet, string helper, IEnumerable<ulong> asked)
    {
        var wanted = Wanted.Select(label => setup.LabelIds[label]).Intersect(asked).ToHashSet();
        List<Verdict> verdicts = [];
        foreach (var (verdict, stage) in intake.Inspect(packet, helper, wanted))
        {
            // Few rows cannot test a specialist, and its limit keeps it away from the other classes.
            var mayUse = verdict.Refusal is null or Refusal.Untested or Refusal.DoesNotSeparate or Refusal.FiresOnOthers;
            verdicts.Add(stage is not null && mayUse ? verdict with { Refusal = Add(stage) } : verdict);
        }

        _specialists.Sort(static (one, other) => one.Stage.Label.CompareTo(other.Stage.Label));
        return verdicts;
    }

    /// <summary>Removes the specialists that have such an origin.</summary>
    public void Remove(Func<PacketOrigin, bool> isUnwanted) => _specialists.RemoveAll(one => isUnwanted(one.Stage.Origin));

    /// <summary>Removes all specialists. Their limits hold only for the rows that the site has now.</summary>
    public void Clear() => _specialists.Clear();

    public void Write(SnapshotWriter writer) => writer.Items(_specialists, one =>
        {
            intake.Write(writer, one.Stage);
            writer.Number(one.First.Limit);
        });

    // The stored rows are still the same, so they give the same second scores.
    public void Read(SnapshotReader reader) =>
        _specialists.AddRange(
            reader.Items(() =>
            {
                var stage = intake.ReadStage(reader);
                var seconds = stage.Offsets.Count > 0 ? AheadSpecialist.Of(stage, stored)?.Seconds : null;
                return new AheadSpecialist(stage, new(stage.Network, (float)reader.Number()), seconds ?? []);
            })
        );

    private Refusal? Add(Stage stage)
    {
        switch (AheadSpecialist.Of(stage, stored))
        {
            case null:
                return Refusal.NotFinite;
            case { HasSwappedLabels: true }:
                return Refusal.OtherLabels;
            case var specialist:
                _specialists.Add(specialist);
                return null;
        }
    }
}
