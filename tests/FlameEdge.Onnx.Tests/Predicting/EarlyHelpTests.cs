using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Topology;

namespace FlameEdge.Onnx.Tests.Predicting;

/// <summary>Help that a site has got, or refused, while it learned never keeps it from borrowing ahead.</summary>
[Trait("group", "all")]
public sealed class EarlyHelpTests
{
    private static readonly CanoeSettings s_patches = CanoeTerms.SettingsForPatches(new CanoeSpec()) with { IsGated = false };

    [Fact]
    public void A_class_with_one_row_and_an_early_patch_is_borrowed_anew()
    {
        using var sites = new HelpedSites(1, 32) { Settings = s_patches };
        var (helper, site) = Pair(sites, known: 3);

        Meet(sites, site, helper, label: 3, rows: 1);

        Assert.Equal(3, Assert.Single(site.Ensemble.Stages).Label);
        Assert.Equal([3], BorrowAhead(site, helper));
        Assert.InRange(sites.Recalls(site)[3], 0.9, 1);
    }

    [Fact]
    public void Two_patches_for_classes_that_the_site_has_learned_leave_room_for_a_class_that_it_lacks()
    {
        using var sites = new HelpedSites(1, 32) { Settings = s_patches, Classes = 5 };
        var (helper, site) = Pair(sites, known: 2);

        Meet(sites, site, helper, label: 2, rows: 8);
        Meet(sites, site, helper, label: 3, rows: 8);
        sites.Learn(site, classes: 4, batches: 10);

        Assert.Equal(2, site.Ensemble.Stages.DistinctBy(static stage => stage.Origin.Content).Count());
        Assert.Equal([4], BorrowAhead(site, helper));
        Assert.InRange(sites.Recalls(site)[4], 0.9, 1);
    }

    [Fact]
    public void A_helper_whose_early_help_was_refused_is_asked_again()
    {
        using var sites = new HelpedSites(12);
        var site = sites.Open("target", static () => DenseNetwork.Drawn(1, [12, 8, 4]));
        sites.Learn(site, classes: 3, batches: 3);

        site.Pass(site.Setup.LabelIds[3], "helper");

        Assert.Empty(Assert.Single(site.RequestsAhead(maxClasses: 64)).Excluded);
    }

    private static (Site Helper, Site Target) Pair(HelpedSites sites, int known)
    {
        var helper = sites.Open("helper", () => sites.Own(new OnnxEngine(), new() { Kind = "cnn" }));
        var site = sites.Open("target", () => sites.Own(new OnnxEngine(), new() { Kind = "cnn" }));
        sites.Learn(helper, sites.Classes, batches: 60);
        sites.Learn(site, known, s_patches.AloneBatches);
        site.IsAsking = true;
        return (helper, site);
    }

    // The second batch installs the help.
    private static void Meet(HelpedSites sites, Site site, Site helper, int label, int rows)
    {
        int[] old = [.. Enumerable.Range(0, 16).Select(static row => row % 2)];
        sites.LearnWithHelp(site, helper, [.. old[rows..], .. Enumerable.Repeat(label, rows)]);
        sites.LearnWithHelp(site, helper, old);
    }

    private static IEnumerable<int> BorrowAhead(Site site, Site helper)
    {
        foreach (var request in site.RequestsAhead(maxClasses: 64).TakeWhile(_ => site.Ahead.HasRoom).ToList())
        {
            site.Ahead.Take(helper.Help(request), "helper", site.Setup.LabelIds);
        }

        return site.Ahead.Specialists.Select(static one => one.Stage.Label);
    }
}
