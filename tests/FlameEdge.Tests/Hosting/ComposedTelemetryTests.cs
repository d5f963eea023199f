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
        Assert.Equal(["fest", Decomposed], ReportOf(Decomposed, hasFormerRules: true).NamedClasses);
    }

    [Theory]
    [InlineData("Yes", 1)]
    [InlineData("no", 0)]
    public void Sensors_may_send_yes_and_no_as_files_do(string text, double value) => Assert.Equal(value, ReadingValue.Of(text));

    private static DataReport ReportOf(string name, bool hasFormerRules = false)
    {
        var settings = new TelemetrySettings { Name = "bolts", Fields = ["x"], Features = ["mean"], Classes = ["fest", name] };
        var dataset = new DatasetSpec { Id = new("bolts"), HasFormerRules = hasFormerRules };
        return TelemetryReports.Of(dataset, settings, new Dataset("bolts", [1], 2, new float[] { 1, 2 }, new[] { 0, 1 }));
    }
}
