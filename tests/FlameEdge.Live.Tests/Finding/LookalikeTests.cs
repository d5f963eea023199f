using FlameEdge.Telemetry.Finding.Products;

namespace FlameEdge.Tests.Telemetry.Finding;

/// <summary>A product's profile leaves alone the senders and fields that only look like its own.</summary>
public sealed class LookalikeTests
{
    private readonly PlayedSurvey _survey = new();

    [Theory]
    [InlineData("hall/saw-2/DeviceState", "{'heat':41.5}", "heat")]
    [InlineData("hall/saw-2/DeviceInfo", "{'heat':41.5}", "heat")]
    [InlineData("hall/saw-2", "{'TagData':{'heat':41.5}}", "TagData.heat")]
    [InlineData("hall/saw-2", "{'heat':41.5,'metas':{}}", "heat")]
    [InlineData("hall/saw-2", "{'heat':41.5,'node':'saw-2','metas':{}}", "heat")]
    [InlineData("hall/saw-2", "[{'processing_level':0,'heat':41.5}]", "heat")]
    [InlineData("hall/saw-2", "[{'tagname':'blade','heat':41.5}]", "heat")]
    [InlineData("hall/ups-2", "{'Outputs':[{'Load':41.5}]}", "Outputs.0.Load")]
    [InlineData("hall/saw-2", "{'data':{'srcurl':'blade','heat':41.5}}", "data.heat")]
    [InlineData("hall/saw-2", "{'heat':41.5,'Messages':[{'Payload':'ready'}]}", "heat")]
    [InlineData("hall/saw-2", "{'heat':41.5,'Modbus':{'data':'ready'}}", "heat")]
    [InlineData("hall/saw-2", "{'heat':41.5,'log':[{'name':'start','data':'ready'}]}", "heat")]
    [InlineData("ie/s/saw-2", "{'heat':41.5}", "heat")]
    [InlineData("te/works/hall/saw-2/data", "{'heat':41.5}", "heat")]
    [InlineData("te/works/hall/service/saw-2", "{'heat':41.5}", "heat")]
    [InlineData("te/works/hall/line/saw-2/status", "{'heat':41.5}", "heat")]
    [InlineData("Advantech/00D0C9BB0009/data", "{'dose':41.5}", "dose")]
    [InlineData("Advantech/00D0C9BB0009/data", "{'x_stroke':41.5}", "x_stroke")]
    public void The_measurement_of_another_sender_is_watched(string topic, string message, string field)
    {
        _survey.Send(topic, message);

        Assert.Contains($"'{field}'", PlayedSurvey.Text(_survey.Single().Telemetry["fields"]), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("tele/plug/SENSOR", "ENERGY.Power", "W")]
    [InlineData("tele/plug/SENSOR", "ENERGY.Power.2", "W")]
    [InlineData("tele/plug/SENSOR", "ENERGY.Voltage.0", "V")]
    [InlineData("tele/plug/SENSOR", "ENERGY.PowerFactor", null)]
    [InlineData("tele/plug/SENSOR", "ENERGY.VoltageAngle", null)]
    [InlineData("tele/plug/SENSOR", "ENERGY.CurrentTHD", null)]
    [InlineData("meter/status/em:0", "b_act_power", "W")]
    [InlineData("meter/status/em:0", "b_voltage", "V")]
    [InlineData("meter/status/em:0", "react_power", null)]
    [InlineData("meter/status/voltmeter:100", "xvoltage", null)]
    public void A_profile_gives_a_unit_only_to_the_quantity_itself(string topic, string field, string? unit)
    {
        var product = ProductTopic.Of(topic.Split('/'), static _ => false);

        Assert.NotNull(product);
        Assert.Equal(unit, product.Rule.DescriptionOf(field)?.Unit);
    }
}
