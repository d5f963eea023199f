using FlameEdge.Channels;

namespace FlameEdge.Tests.Telemetry.Finding;

/// <summary>The search proposes spectra for raw signals, and for nothing else.</summary>
public sealed class RawSignalProposalTests
{
    private const string Spectra = "'features':['mean','std','spectrum']";

    // In a message, @ stands for the list of items. In an item, ~ stands for a sample and ^ for its number.
    [Theory]
    [InlineData("{'data':[@]}", "~", "'data'")]
    [InlineData("{'channel1':[@]}", "~", "'channel1'")]
    [InlineData("{'a':{'x':[@],'y':[@],'z':[@]}}", "~", "'a.x','a.y','a.z'")]
    [InlineData("{'s':[@]}", "[~,~,9]", "'s.*.0','s.*.1','s.*.2'")]
    [InlineData("{'s':[@]}", "[^,~,~,~]", "'s.*.1','s.*.2','s.*.3'")]
    [InlineData("{'s':[@]}", "{'t':^,'x':~,'y':~,'z':~}", "'s.*.x','s.*.y','s.*.z'")]
    [InlineData("[@]", "{'x':~,'y':~,'z':~}", "'x','y','z'")]
    [InlineData("[@]", "[~,~,~]", "'*.0','*.1','*.2'")]
    [InlineData("[@]", "~", "'*'")]
    public void Each_form_of_samples_gets_spectra(string message, string item, string fields) =>
        Assert.Contains($"'fields':[{fields}],'window':{{'samples':256}},{Spectra}", TextOf(Of(message, item)), StringComparison.Ordinal);

    [Theory]
    [InlineData("current", "~", 3)]
    [InlineData("x", "~", 12)]
    [InlineData("u", "3.3^", 96)]
    [InlineData("cellVoltages", "3.3^", 256)]
    [InlineData("x_fft", "~", 256)]
    public void Other_arrays_get_none(string name, string item, int length) =>
        Assert.DoesNotContain("spectrum", TextOf(Of($"{{'{name}':[@]}}", item, length)), StringComparison.Ordinal);

    [Theory]
    [InlineData("'fs':3200", 3200.0)]
    [InlineData("'config':{'sampleRate':'800'}", 800.0)]
    [InlineData("'odr_kHz':25.6", 25_600.0)]
    [InlineData("'dt_us':250", 4000.0)]
    [InlineData("'fs':16", null)]
    [InlineData("'hz':50", null)]
    [InlineData("'flow':{'rate':400}", null)]
    [InlineData("'dt_ms':0", null)]
    [InlineData("'fs':800,'odr':400", null)]
    public void Only_a_clear_rate_counts_and_a_note_names_what_is_assumed(string keys, double? rate)
    {
        var proposal = Of($"{{{keys},'x':[@]}}").Propose();

        Assert.Equal(rate, (double?)proposal.Datasets[0].Telemetry["rateHz"]);
        Assert.Contains(rate is null ? "assumed to be evenly spaced" : $"{rate} Hz", proposal.Notes.First(), StringComparison.Ordinal);
    }

    [Fact]
    public void Devices_with_different_rates_get_no_hertz()
    {
        var survey = Of("{'fs':800,'x':[@]}");
        survey.Send("hall/fan-2/raw", $"{{'fs':400,'x':[{ListOf("~", 64)}]}}");

        Assert.Null(survey.Single().Telemetry["rateHz"]);
    }

    [Theory]
    [InlineData(1000, 20, 1000, true)]
    [InlineData(300, 1, 300, true)]
    [InlineData(20, 0.2, 256, false)]
    [InlineData(32, 0.01, 2048, false)]
    public void Gateways_that_measure_another_pace_get_the_same_window(int length, double pause, int window, bool isOneMessage) =>
        Assert.All([0.85, 1.15], factor =>
        {
            var survey = new PlayedSurvey();
            var list = ListOf("~", length);
            survey.Every(pause * factor, "hall/fan-1/raw", at => $"{{'ts':{1_767_571_200 + (at * pause)},'fs':3200,'x':[{list}]}}");

            var dataset = survey.Single().Telemetry;

            Assert.Equal(window, (int?)dataset["window"]!["samples"]);
            Assert.True(isOneMessage || dataset["timeField"] is null);
        });

    [Fact]
    public void Single_values_beside_a_signal_get_a_dataset_without_spectra()
    {
        var survey = Of("{'fs':800,'len':64,'temp':40,'x':[@]}");

        var datasets = survey.Propose().Datasets;

        Assert.Equal(
            ["fan ['x']", "fan-values ['temp']"],
            datasets.Select(static one => $"{one.Name} {PlayedSurvey.Text(one.Telemetry["fields"])}")
        );
        Assert.Equal("['mean']", PlayedSurvey.Text(datasets[1].Telemetry["features"]));
        Assert.Empty(survey.Propose([.. datasets]).Datasets);
    }

    [Fact]
    public void The_three_axes_of_one_moment_are_no_signal_however_fast_they_come()
    {
        var survey = new PlayedSurvey();
        survey.Every(0.1, "hall/fan-1/raw", static _ => $"{{'acc':{{'value':[-1,2,9]}}}}");

        Assert.DoesNotContain("spectrum", TextOf(survey), StringComparison.Ordinal);
    }

    [Fact]
    public void Six_axes_stay_within_100_values() =>
        Assert.Contains("'features':['spectrum']", TextOf(Of("{'s':[@]}", "[~,~,~,~,~,~]")), StringComparison.Ordinal);

    [Fact]
    public void The_dataset_of_a_gateway_without_spectra_is_copied_as_it_is()
    {
        var survey = Of("{'fs':800,'temp':40,'x':[@]}");
        const string Form = "'fields':['fs','temp','x'],'window':{'samples':64},'features':['mean','std']";
        survey.Post("gw-old", "fan", string.Empty, LiveKind.Model, $"{{{Form}}}");

        Assert.EndsWith($"{Form},'classes':['ok']}}", TextOf(survey), StringComparison.Ordinal);
    }

    private static string TextOf(PlayedSurvey survey) => PlayedSurvey.Text(survey.Single().Telemetry);

    private static string ListOf(string item, int length) =>
        string.Join(
            ',',
            Enumerable
                .Range(0, length)
                .Select(at =>
                    item.Replace("~", $"{(at * 7 % 11) - 5}", StringComparison.Ordinal).Replace("^", $"{at}", StringComparison.Ordinal)
                )
        );

    private static PlayedSurvey Of(string message, string item = "~", int length = 64)
    {
        var survey = new PlayedSurvey();
        survey.Every(10, "hall/fan-1/raw", _ => $"{message.Replace("@", ListOf(item, length), StringComparison.Ordinal)}");
        return survey;
    }
}
