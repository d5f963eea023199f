using FlameEdge.Fuzzing.Inputs;
using FlameEdge.Fuzzing.Running;
using FlameEdge.Telemetry.Finding;

namespace FlameEdge.Fuzzing.Targets;

/// <summary>Bursts of vibration sensors, whole and in parts, from their bytes to windows.</summary>
internal static class BurstParsers
{
    private const string Labelled = "'classes':['ok'],'label':{'otherwise':'ok'},";
    private const string Signal = "'filter':'s/+/#','deviceLevel':1,'window':{'samples':32},'rateHz':100," + Labelled;
    private const string Features = Signal + "'features':['mean','std','spectrum'],";
    private const string Packed = "'fields':['x','y'],'decode':{" + "'x':" + Axis + "0},'y':" + Axis + "1}},";
    private const string Axis = "{'from':'w','samples':'int16','axes':2,'axis':";
    private const string Code = "Telemetry.Payloads Telemetry.Decoding";

    private static readonly byte[] s_samples = [.. Enumerable.Range(0, 128).Select(static at => (byte)(at * 37))];

    private static PlayedSensors Numbered =>
        new(
            Features + "'fields':['x'],'burst':{'part':'part','parts':'parts','id':'burst'}",
            ["s/a"],
            Parts.Of(Enumerable.Range(0, 4).Select(static at => $"{{'burst':{at / 2},'part':{at % 2},'parts':2,'x':{ListOf(16)}}}"))
        );

    private static PlayedSensors Falling =>
        new(
            Features + Packed + "'burst':{'partLevel':2,'countsDown':true}",
            ["s/a/1", "s/a/0"],
            Parts.Of($"{{'w':'{Convert.ToBase64String(s_samples[..63])}'}}", $"{{'w':'{Convert.ToBase64String(s_samples[63..])}'}}")
        );

    private static PlayedSensors Bytes =>
        new(Features + "'fields':['x'],'decode':{'x':{'from':'$','samples':'float32'}},'burst':{'pauseSeconds':3}", ["s/a"], s_samples);

    private static PlayedSensors Keys =>
        new(
            Features + "'fields':['data.*.x']",
            ["s/a"],
            Parts.Of("{'data':{" + string.Join(',', Enumerable.Range(1, 32).Select(static at => $"'{at}':{{'x':{at % 5}}}")) + "}}")
        );

    private static PlayedSensors Spectrum =>
        new(Signal + "'features':['spectrum'],'fields':['fft'],'bins':'decibel'", ["s/a"], Parts.Of($"{{'df':2,'fft':{ListOf(32)}}}"));

    public static Parser[] All() =>
        [
            Of("numbered parts of a burst", Numbered),
            Of("parts in base64", Falling),
            Of("burst as bytes", Bytes) with
            {
                Editor = null,
            },
            Of("burst with numbered keys", Keys),
            Of("spectrum of a sensor", Spectrum),
            new("finding bursts", "Telemetry.Finding.Signals", () => [Numbered.Seed, Falling.Seed, Keys.Seed, Spectrum.Seed], Find)
            {
                Editor = JsonEditor.Apply,
                Share = 2,
            },
        ];

    private static Parser Of(string name, PlayedSensors sensors) =>
        new(name, Code, () => [WithWindow(sensors)], input => sensors.Play(input, new())) { Editor = JsonEditor.Apply };

    // A seed that is only dropped would try none of the joining.
    private static byte[] WithWindow(PlayedSensors sensors)
    {
        Assert.NotEmpty(sensors.Play(sensors.Seed, new()).Rows);
        return sensors.Seed;
    }

    private static void Find(byte[] input)
    {
        var survey = new TopicSurvey("flameedge");
        var messages = Parts.Split(input);
        foreach (var (at, message) in messages.Index())
        {
            survey.Add(new("s/fan-1", message), at / 10.0);
            survey.Add(new($"v/fan-1/chunk/{at % 2}", message), at / 10.0);
        }

        _ = new DatasetProposal(survey.Read().Topics, new(["#"], messages.Count));
    }

    private static string ListOf(int count) => $"[{string.Join(',', Enumerable.Range(0, count).Select(static at => (at % 5) - 3))}]";
}
