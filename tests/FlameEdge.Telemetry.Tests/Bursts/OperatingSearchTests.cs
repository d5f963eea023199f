using System.Text;
using FlameEdge.Models.Telemetry;
using static FlameEdge.Tests.Telemetry.Bursts.BurstSurvey;

namespace FlameEdge.Tests.Telemetry.Bursts;

/// <summary>A search finds the fields that set the operating point of a machine whose vibration is measured.</summary>
public sealed class OperatingSearchTests
{
    private readonly BurstSurvey _survey = new();

    [Theory]
    [InlineData("'rpm':#,'x':[@]", "x: rpm")]
    [InlineData("'load_pct':#,'motor':{'speed':#},'x':[@]", "x: motor.speed load_pct")]
    [InlineData("'rpm':#,'temp':#,'x':[@]", "x: rpm; rpm temp: rpm")]
    [InlineData("'wind_speed':#,'x':[@]", "x: ; wind_speed: ")]
    [InlineData("'rpm':#,'vib_rms':#", "rpm vib_rms: rpm")]
    [InlineData("'load':#,'vib_rms':#", "load vib_rms: ")]
    [InlineData("'speed':#,'temp':#", "speed temp: ")]
    public void Speed_and_load_set_the_point(string members, string datasets)
    {
        Send(members);

        var found = _survey.Propose().Datasets.Select(SettingsOf);

        Assert.Equal(
            datasets,
            string.Join("; ", found.Select(one => $"{string.Join(' ', one.Fields)}: {string.Join(' ', one.OperatingPoint ?? [])}"))
        );
    }

    [Fact]
    public void The_datasets_of_an_earlier_search_gain_it()
    {
        Send("'rpm':#,'x':[@]");
        const string Earlier = """
            [{ "name": "pump", "filter": "p/+/vib", "deviceLevel": 1, "fields": ["x"], "window": { "samples": 512 } },
             { "name": "pump-values", "filter": "p/+/vib", "deviceLevel": 1, "fields": ["rpm"], "window": { "samples": 1 } }]
            """;

        var proposal = _survey.Propose([.. TelemetryReading.Read(Encoding.UTF8.GetBytes(Earlier)).Sources]);

        Assert.Empty(proposal.Datasets);
        Assert.Equal(
            ["""["rpm"]""", """["rpm"]"""],
            proposal.Described.Select(static one => one.Keys.Telemetry["operatingPoint"]?.ToJsonString())
        );
    }

    private void Send(string members) =>
        _survey.Pumps(
            (pump, burst, at) =>
            {
                var filled = members.Replace("#", $"{1480 + (7 * burst % 5)}.5", StringComparison.Ordinal);
                _survey.Send($"p/{pump}/vib", $"{{{filled.Replace("@", Noise(512), StringComparison.Ordinal)}}}", at);
            }
        );
}
