using FlameEdge.Collaborative.Relative;
using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Live;

/// <summary>Makes a live site follow renamed and removed classes, and labels that were taken back. Not thread-safe.</summary>
/// <remarks>It compares names and rows with their present state, so a restart or a second call changes nothing.</remarks>
internal sealed class SiteCorrections(LiveClasses classes, Site site, LiveSite live, RelativeSpecialists? relative)
{
    /// <summary>Renames, merges and removes classes. Returns the outputs that the network has forgotten.</summary>
    public List<int> Follow(LabelCorrections corrections)
    {
        List<int> forgotten = [];
        classes.Corrections = corrections;
        relative?.NoteCorrections(corrections.Count);
        foreach (var (label, name) in classes.Known.Index().Skip(1).Where(one => corrections.NameOf(one.Item) != one.Item))
        {
            var present = corrections.NameOf(name);
            var other = present is null ? 0 : classes.LabelOf(present);
            if (other is null)
            {
                site.ForgetPackets(label);
            }
            else
            {
                live.ForgetClass(label);
                forgotten.Add(label);
            }

            classes.Rename(label, other is null && present is not null ? present : string.Empty);
            relative?.Move(label, other ?? label);
        }

        return forgotten;
    }

    /// <summary>Makes the network forget the faults whose rows were all taken back, and returns their outputs.</summary>
    /// <param name="isAnswered">True for an output of which answers are left.</param>
    public List<int> ForgetTakenBack(Func<int, bool> isAnswered)
    {
        var corrections = classes.Corrections;
        List<int> empty =
        [
            .. from label in corrections.TakenBack.Keys.Select(classes.LabelOf).OfType<int>()
            where label > 0 && !isAnswered(label) && (relative is null ? !corrections.HasLabel : relative.RowsOf(label) == 0)
            select label,
        ];
        foreach (var label in empty.Where(site.Knows))
        {
            live.ForgetClass(label);
            relative?.Contest.Clear(label);
        }

        return empty;
    }

    /// <inheritdoc cref="IWindowLearner.MayName"/>
    public bool MayName(int label) => site.Knows(label) || site.Ensemble.Serves(label) || relative?.MayName(label) == true;
}
