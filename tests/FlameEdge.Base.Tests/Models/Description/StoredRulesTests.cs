using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Models.Description;

public sealed class StoredRulesTests
{
    [Theory]
    [InlineData(0, 0, false, "")]
    [InlineData(1, 0, false, "yes-no names times order")]
    [InlineData(1, 1, false, "yes-no names times order whole-files pillow")]
    [InlineData(0, 0, true, "failed-reads totals")]
    [InlineData(1, 2, true, "yes-no names times order failed-reads totals sums whole-files pillow usual")]
    public void The_stored_keys_decide_what_the_readers_do(int rules, int sampleRules, bool skipsFailedReads, string expected) =>
        Assert.Equal(expected, Words(ReadingRules.Of(Description(rules, sampleRules, skipsFailedReads))));

    [Fact]
    public void A_run_without_a_description_has_the_oldest_rules() => Assert.Equal("", Words(ReadingRules.Of(null)));

    [Fact]
    public void A_new_run_loads_tables_by_the_rules_of_its_survey_and_so_finds_them_in_the_cache()
    {
        var loaded = ReadingRules.Of(Description(DataRules.Current, SampleRules.Former, skipsFailedReads: true)).ForTables;

        Assert.Equal(ReadingRules.OfSurvey(DataRules.Current).Key, loaded.Key);
        Assert.NotEqual(ReadingRules.OfSurvey(DataRules.Former).Key, loaded.Key);
    }

    private static DataDescription Description(int rules, int sampleRules, bool skipsFailedReads) =>
        new()
        {
            Classes = [],
            Rules = rules,
            SampleRules = sampleRules,
            SkipsFailedReads = skipsFailedReads,
        };

    private static string Words(ReadingRules rules)
    {
        (string Word, bool IsOn)[] all =
        [
            ("yes-no", rules.ReadsYesNo),
            ("names", rules.ComposesNames),
            ("times", rules.ReadsAllTimeForms),
            ("order", rules.SortsByTime),
            ("failed-reads", rules.SkipsFailedReads),
            ("totals", rules.SkipsTotals),
            ("sums", rules.SkipsSumRows),
            ("whole-files", rules.HoldsOutWholeFiles),
            ("pillow", rules.ShrinksLikePillow),
            ("usual", rules.SkipsUnusualFiles),
        ];
        return string.Join(' ', all.Where(static one => one.IsOn).Select(static one => one.Word));
    }
}
