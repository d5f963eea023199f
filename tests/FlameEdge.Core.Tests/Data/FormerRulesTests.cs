using FlameEdge.Diagnostics;
using FlameEdge.Federated.Agreement;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data;

/// <summary>A description of version 59fe7813 gives the rows that this version gave.</summary>
public class FormerRulesTests : TimedFiles
{
    [Fact]
    public async Task An_ordinary_file_has_one_report()
    {
        var report = await SurveyAsync(Source(Steps(0, 1, 2, 4, 5)));

        Assert.Equal((null, false, false), (report.Current, report.IsRefused, report.Report.DependsOnRules));
    }

    [Fact]
    public async Task Each_step_back_starts_a_stretch()
    {
        var source = Source(Steps(0, 1, 2, 4, 3, 5, 6, 6, 7));

        var report = await SurveyAsync(source);

        Assert.Equal(Following(0, 1, 5, 6, 6), Rows(source, report, DataRules.Former));
        Assert.Equal(Following(0, 1, 2, 3, 4, 5, 6), Rows(source, report, DataRules.Current));
    }

    [Fact]
    public async Task Midnight_of_the_day_before_is_no_time()
    {
        var source = Source(["2025-01-01 23:40,0", "2025-01-01 23:50,1", "2025-01-01 24:00,2", "2025-01-02 00:10,3", "2025-01-02 00:20,4"]);

        Assert.Equal(Following(0, 3), Rows(source, await SurveyAsync(source), DataRules.Former));
    }

    [Fact]
    public async Task A_long_file_is_refused_only_by_the_current_rules()
    {
        var source = Source([$"{At(0)},1,a", $"{At(0)},2,b", $"{At(10)},3,a", $"{At(10)},4,b"], "at,level,tag");

        var report = await SurveyAsync(source);

        Assert.Equal([(1, 4), (2, 4)], Rows(source, report, DataRules.Former));
        Assert.Contains("Column 'tag'", Assert.Throws<DatasetException>(() => Rows(source, report, DataRules.Current)).Message);
        Assert.Equal(2, BothRules.Merge([report, await SurveyAsync(Source(Steps(0, 1, 2)))], DataRules.Current).Description.Rows);
    }

    private async Task<SourceReport> SurveyAsync(SourceSpec source) =>
        (await BothRules.SurveyAsync(new FileDatasets(Loader), Dataset(source), TestContext.Current.CancellationToken))!;

    private (int Now, int Later)[] Rows(SourceSpec source, SourceReport report, int rules)
    {
        var stored = DescriptionText.Write(BothRules.Merge([report], rules).Description);
        return Pairs(Loader.Load(Dataset(source), DescriptionText.ReadDescription(stored)).Rows);
    }
}
