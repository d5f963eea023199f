using System.Globalization;
using System.Text;
using System.Text.Json;
using FlameEdge.Control.Profiles;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Control;

/// <summary>Devices that people own, as the simulator plays them.</summary>
public sealed class ReportingSensorTests
{
    [Fact]
    public void A_plug_shows_a_compressor_that_pauses_and_one_that_an_open_door_keeps_running()
    {
        var healthy = Day("tasmota", "healthy").ConvertAll(PowerOf);
        var open = Day("tasmota", "door-open").ConvertAll(PowerOf);

        Assert.InRange(healthy.Average(watts => watts > 0 ? 1 : 0), 0.2, 0.6);
        Assert.All(healthy.Where(watts => watts > 0), watts => Assert.InRange(watts, 60, 100));
        Assert.InRange(open.Average(watts => watts > 0 ? 1 : 0), 0.98, 1);
    }

    [Fact]
    public void A_sensor_inside_shows_that_the_door_is_open()
    {
        var healthy = Day("esphome", "healthy").Where(IsTemperature).Select(Number).ToList();
        var open = Day("esphome", "door-open").Where(IsTemperature).Select(Number).ToList();

        Assert.All(healthy, celsius => Assert.InRange(celsius, 2.5, 7.5));
        Assert.InRange(open[^1], 10, 16);
        Assert.All(Day("esphome", "healthy"), static message => Assert.True(message.IsRetained));
    }

    [Fact]
    public void Energy_is_the_sum_of_power()
    {
        var day = Day("shelly-gen1", "healthy").ToLookup(static message => message.Topic.Split('/')[^1]);

        var wattMinutes = Number(day["energy"].Last()) - Number(day["energy"].First());

        Assert.InRange(wattMinutes / (day["power"].Sum(Number) / 2), 0.97, 1.03);
    }

    [Fact]
    public void A_zigbee_sensor_reports_each_degree_and_else_once_an_hour()
    {
        var cycling = Day("zigbee2mqtt", "healthy")
            .ConvertAll(static message => JsonDocument.Parse(message.Payload).RootElement.GetProperty("temperature").GetDouble());

        Assert.All(cycling.Zip(cycling.Skip(1)), static pair => Assert.InRange(Math.Abs(pair.First - pair.Second), 0.99, 1.5));
        Assert.InRange(Day("zigbee2mqtt", "door-open").Count, 24, 36);
    }

    private static List<SensorMessage> Day(string name, string state)
    {
        var profile = SensorProfile.Read(Path.Combine(SharedData.RepositoryRoot, "firmware-profiles", name, "profile.json"));
        var simulator = new SensorSimulator(profile, "fridge", 1, [state], 3600);
        return [.. Enumerable.Range(0, (int)(TimeSpan.FromDays(1) / simulator.Period)).SelectMany(_ => simulator.Next())];
    }

    private static double PowerOf(SensorMessage message) =>
        JsonDocument.Parse(message.Payload).RootElement.GetProperty("ENERGY").GetProperty("Power").GetDouble();

    private static bool IsTemperature(SensorMessage message) => message.Topic == "fridge/sensor/temperature/state";

    private static double Number(SensorMessage message) =>
        double.Parse(Encoding.UTF8.GetString(message.Payload), CultureInfo.InvariantCulture);
}
