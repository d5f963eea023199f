using FlameEdge.Telemetry.Finding;
using static FlameEdge.Tests.Telemetry.SparkplugBytes;

namespace FlameEdge.Tests.Telemetry;

/// <summary>The search takes units from the properties in a birth message.</summary>
public sealed class SparkplugUnitTests
{
    [Theory]
    [InlineData("engUnit", "kPa")]
    [InlineData("unit", "kPa")]
    [InlineData("engHigh", null)]
    public void The_unit_of_a_birth_holds_for_data_with_aliases(string key, string? unit)
    {
        var survey = new TopicSurvey("flameedge");
        var properties = Nested(9, Text(1, "tooltip"), Text(1, key), Nested(2, Text(8, "Inlet")), Nested(2, Number(1, 12), Text(8, "kPa")));
        survey.Add(
            new("spBv1.0/dairy/DBIRTH/plc/vat", Message(0, Metric(Name("Inlet"), Alias(4), DataType(10), properties, DoubleValue(2.5)))),
            1
        );
        survey.Add(new("spBv1.0/dairy/DDATA/plc/vat", Message(0, Metric(Alias(4), DoubleValue(2.4)))), 2);

        var dataset = Assert.Single(new DatasetProposal(survey.Read().Topics, new(["#"], 3)).Datasets);

        Assert.Equal(unit, (string?)dataset.Monitor["shown"]?["Inlet"]?["unit"]);
    }
}
