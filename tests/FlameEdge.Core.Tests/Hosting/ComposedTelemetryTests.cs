using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Hosting;

public sealed class ComposedTelemetryTests
{
    private const string Composed = "gel\u00F6st";
    private const string Decomposed = "gelo\u0308st";

    [Fact]
    public void Two_agents_that_spell_a_class_in_different_Unicode_forms_have_one_class()
    {
        var description = DataDescription.Of([ReportOf(Composed), ReportOf(Decomposed)]);

        Assert.Equal(["fest", Composed], description.Classes);
    }

    [Fact]
    public void A_run_with_the_former_rules_keeps_its_spelling()
    {
        Assert.True(ReportOf(Decomposed).DependsOnRules);
        Assert.False(ReportOf(Composed).DependsOnRules);
        Assert.Equal(["fest", Decomposed], ReportOf(Decomposed, DataRules.Former).NamedClasses);
    }

    [Fact]
    public void Two_agents_that_spell_a_field_in_different_Unicode_forms_have_one_column()
    {
        var description = DataDescription.Of([ReportOf("lose", field: Decomposed), ReportOf("lose", field: Composed)]);

        Assert.Equal($"{Composed} mean", Assert.Single(description.Features).Column);
        Assert.True(ReportOf("lose", field: Decomposed).DependsOnRules);
        Assert.Equal($"{Decomposed} mean", Assert.Single(ReportOf("lose", DataRules.Former, Decomposed).Columns).Column);
    }

    [Fact]
    public void Stored_rows_stay_if_the_settings_are_saved_in_another_Unicode_form()
    {
        var before = new TelemetryForm(["x", Decomposed], ["fest", Decomposed], "1");
        var after = new TelemetryForm([Composed], [Composed], "1");

        Assert.True(before.CanBecome(after));
        Assert.Equal([7L], before.Convert([3L, 7L], after));
    }

    [Theory]
    [InlineData($"x;{Composed}", $"{Decomposed};x", 1, 0)]
    [InlineData($"{Composed};{Decomposed}", $"{Decomposed};{Composed}", 1, 0)]
    [InlineData("T;t", "t", -1, 0)]
    [InlineData("ab;x", "Ab;AB;X", -1, 2)]
    public void A_column_is_found_in_another_spelling_only_if_that_is_clear(string wanted, string names, int first, int second) =>
        Assert.Equal([first, second], ColumnPlaces.Of(wanted.Split(';'), names.Split(';')));

    [Theory]
    [InlineData("Yes", 1)]
    [InlineData("no", 0)]
    public void Sensors_may_send_yes_and_no_as_files_do(string text, double value) => Assert.Equal(value, ReadingValue.Of(text));

    private static DataReport ReportOf(string name, int rules = DataRules.Current, string field = "x")
    {
        var settings = new TelemetrySettings
        {
            Name = "bolts",
            Fields = [field],
            Features = ["mean"],
            Classes = ["fest", name],
        };
        var dataset = new DatasetSpec { Id = new("bolts"), Rules = ReadingRules.OfSurvey(rules) };
        return TelemetryReports.Of(dataset, settings, new Dataset("bolts", [1], 2, new float[] { 1, 2 }, new[] { 0, 1 }));
    }
}
