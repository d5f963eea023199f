using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Streams;
using FlameEdge.Models;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Collaborative.Streams;

/// <summary>Five overlapping classes that come one after the other, as faults do. The last class is the new fault.</summary>
public class StretchTests
{
    private const int Classes = 5;
    private const int Fault = 4;
    private const int Rows = 16;
    private static readonly ulong s_fault = SiteSetup.LabelId("c4");
    private readonly PortableRandom _random = new(7);

    [Fact]
    public void A_long_stretch_of_one_class_costs_the_other_classes_nothing()
    {
        var inStretches = Open("stretches");
        var shuffled = Open("shuffled");
        int[] labels = [.. Stretches(20, 1, 2, 3, Fault), .. Stretches(60, 0)];
        Learn(inStretches, labels);
        Learn(shuffled, [.. labels.Select((_, row) => row % Classes)]);

        Assert.InRange(Accuracy(inStretches), Accuracy(shuffled) - 0.05, 1);
    }

    [Fact]
    public void A_record_has_the_recall_of_today_long_after_a_short_fault()
    {
        var site = Open("helper");
        Learn(site, [.. Stretches(20, 0, 1, 2, 3), .. Stretches(3, Fault)]);
        var atTheFault = RecordedRecall(site);

        Learn(site, Stretches(20, 0, 1, 2));

        Assert.InRange(atTheFault, 0, 0.4);
        Assert.InRange(Recall(site, Fault), 0.6, 1);
        Assert.Equal(Recall(site, Fault), RecordedRecall(site), 0.2);
    }

    [Fact]
    public void A_good_specialist_stays_when_its_fault_is_over()
    {
        var (target, helper) = (Open("target"), Open("helper"));
        Learn(helper, Stretches(20, 0, 1, Fault, 2, 3, 0, 1));
        Learn(target, Stretches(20, 0, 1, 2, 3, 0, 1, 2));
        target.IsAsking = true;
        target.Deliver(helper.Help(Assert.Single(Learn(target, Stretches(1, Fault))[0].Requests)), "helper");

        var steps = Learn(target, [.. Stretches(2, Fault), .. Stretches(10, 0, 1, 2, 3)]);

        Assert.True(Assert.Single(steps.SelectMany(static step => step.Verdicts)).IsAccepted);
        Assert.InRange(Recall(target, Fault), 0.6, 1);
    }

    [Fact]
    public void A_class_with_few_distinct_rows_is_requested_once_after_the_warm_up_and_a_young_site_tests_its_help()
    {
        var (target, helper) = (Open("target"), Open("helper"));
        Learn(helper, Stretches(20, 0, 1, Fault, 2, 3));
        int[] rare = [.. Enumerable.Range(0, Rows).Select(static row => row % Classes)];
        var samples = SamplesOf(rare, _random);
        for (var pass = 0; pass < 10; pass++)
        {
            target.Learn(samples, rare);
            Learn(target, [.. Enumerable.Range(0, Rows).Select(static row => row % Fault)]);
        }

        target.IsAsking = true;
        var request = Assert.Single(Learn(target, Stretches(1, 0))[0].Requests);
        target.Deliver(helper.Help(request), "helper");
        var steps = Learn(target, Stretches(15, 0, 1, 2, 3));

        Assert.Equal(s_fault, Assert.Single(request.Classes).LabelId);
        Assert.True(Assert.Single(steps[0].Verdicts).IsAccepted);
        Assert.DoesNotContain(steps.SelectMany(static step => step.Requests), static again => again.Excluded.Count == 0);
    }

    [Fact]
    public void A_site_with_one_class_names_it_and_then_makes_no_more_steps()
    {
        var site = Open("healthy");
        Learn(site, Stretches(30, 2));
        var learned = site.Ensemble.Model.Parameters.ToArray();
        int[] easy = Stretches(1, 2);

        site.Learn(easy.SelectMany(static label => Enumerable.Range(0, Classes).Select(at => at == label ? 2f : 0)).ToArray(), easy);

        Assert.InRange(Recall(site, 2), 0.9, 1);
        Assert.Equal(learned, site.Ensemble.Model.Parameters.ToArray());
    }

    [Fact]
    public void A_site_practises_a_fault_from_the_end_of_its_recording_and_nothing_that_it_knows()
    {
        var site = Open("helper");
        Learn(site, Stretches(20, 0, 1, 2, 3));
        var needless = site.Practise(Rows);
        Learn(site, Stretches(3, Fault));
        var before = Recall(site, Fault);

        var steps = site.Practise(Rows);

        Assert.Equal(0, needless);
        Assert.InRange(before, 0, 0.4);
        Assert.InRange(steps, 5, 100);
        Assert.InRange(Recall(site, Fault), 0.6, 1);
        Assert.InRange(RecordedRecall(site), 0.6, 1);
    }

    [Theory]
    [InlineData("3333333333333333")]
    [InlineData("3333333333333012")]
    public void A_one_sided_batch_gets_the_same_share_of_each_class_and_keeps_its_first_new_rows(string classes)
    {
        int[] labels = [.. classes.Select(static digit => digit - '0')];

        var batch = Balanced(labels)!.Value; // A test failure here means that the batch was left as it is.

        Assert.All(Enumerable.Range(0, 4), label => Assert.Equal(4, batch.Labels.Span.Count(label)));
        Assert.Equal([100f, 101, 102, 103], batch.Samples.ToArray().Where((_, row) => batch.Labels.Span[row] == 3));
    }

    [Fact]
    public void A_mixed_batch_stays_as_it_is() => Assert.Null(Balanced([0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 1, 1, 2, 2, 3]));

    private static Batch? Balanced(int[] labels)
    {
        var stored = new ExampleStore(4, 10, new PortableRandom(1));
        for (var row = 0; row < 30; row++)
        {
            stored.Add([row], row % 3);
        }

        return new BalancedBatches(stored, 1).Of(labels.Select(static (_, row) => 100f + row).ToArray(), labels, 1);
    }

    private static Site Open(string name)
    {
        var setup = new SiteSetup
        {
            Name = name,
            Classes = ["c0", "c1", "c2", "c3", "c4"],
            SampleShape = [Classes],
            Inputs = "overlapping",
            Seed = (ulong)name.Length,
        };
        return new(setup, DenseNetwork.Drawn(1, [Classes, 24, 12, Classes]), new(), new FakeTimeProvider()) { IsAsking = false };
    }

    private static int[] Stretches(int batches, params int[] classes) =>
        [.. classes.SelectMany(label => Enumerable.Repeat(label, batches * Rows))];

    private static float[] SamplesOf(int[] labels, PortableRandom random) =>
        [
            .. labels.SelectMany(label =>
                Enumerable.Range(0, Classes).Select(at => (float)((at == label ? 2 : 0) + (0.7 * random.Normal())))
            ),
        ];

    private static double Recall(Site site, int label) => Score(site, Stretches(10, label));

    private static double Accuracy(Site site) => Score(site, Stretches(10, 0, 1, 2, 3, Fault));

    private static double Score(Site site, int[] labels) =>
        new TestRows(default, labels, [.. labels.Distinct()]).Accuracy(site.Predict(SamplesOf(labels, new PortableRandom(77))), Classes);

    private static double RecordedRecall(Site site) => site.Record().Classes.Single(static known => known.LabelId == s_fault).Recall;

    private List<SiteStep> Learn(Site site, int[] labels) =>
        [.. labels.Chunk(Rows).Select(batch => site.Learn(SamplesOf(batch, _random), batch))];
}
