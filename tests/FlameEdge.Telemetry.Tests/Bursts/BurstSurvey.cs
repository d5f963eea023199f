using System.Globalization;
using System.Text;
using FlameEdge.Channels;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Finding;
using FlameEdge.Tests.Telemetry.Readings;

namespace FlameEdge.Tests.Telemetry.Bursts;

/// <summary>A search on the test's own seconds, which can replay its messages to the proposed datasets. JSON has single quotes.</summary>
internal sealed class BurstSurvey
{
    public const long Start = 1_772_409_600_000;

    private readonly List<(TopicMessage Message, double Seconds)> _sent = [];

    public TopicSurvey Survey { get; } = new("flameedge");

    public OtherAgents Others { get; } = new("self");

    public static string Text(FoundDataset dataset) =>
        dataset.Telemetry.ToJsonString().Replace('"', '\'').Replace("\\u002B", "+", StringComparison.Ordinal);

    public static string Noise(int count, int seed = 1)
    {
        var draw = new Random(seed);
        return string.Join(
            ',',
            Enumerable.Range(0, count).Select(_ => (draw.NextDouble() - 0.5).ToString("F4", CultureInfo.InvariantCulture))
        );
    }

    public static byte[] Bytes(int count, int seed)
    {
        var bytes = new byte[count];
        new Random(seed).NextBytes(bytes);
        return bytes;
    }

    public static TelemetrySettings SettingsOf(FoundDataset dataset) =>
        Assert.Single(TelemetryReading.Read(Encoding.UTF8.GetBytes($"[{dataset.Telemetry.ToJsonString()}]")).Sources);

    public void Send(string topic, string text, double seconds) => Send(topic, Encoding.UTF8.GetBytes(text.Replace('\'', '"')), seconds);

    public void Send(string topic, byte[] bytes, double seconds)
    {
        _sent.Add((new(topic, bytes), seconds));
        Survey.Add(_sent[^1].Message, seconds);
    }

    /// <summary>Lets two pumps send each 8 seconds. The action gets the pump's name, the burst's number and its time.</summary>
    public BurstSurvey Pumps(Action<string, int, double> send, int bursts = 3)
    {
        for (var burst = 0; burst < 2 * bursts; burst++)
        {
            send($"pump-{1 + (burst % 2)}", burst, 2 + (4 * burst));
        }

        return this;
    }

    public DatasetProposal Propose(params TelemetrySettings[] existing) =>
        new(
            Survey.Read().Topics,
            new(["#"], _sent[^1].Seconds + 3)
            {
                Others = Others,
                Existing = existing,
                Names = [.. existing.Select(static one => one.Name)],
            }
        );

    /// <summary>Plays all messages to a dataset.</summary>
    public PlayedIntake Play(FoundDataset dataset)
    {
        var intake = new PlayedIntake(Text(dataset)[$"{{'name':'{dataset.Name}',".Length..^1]);
        var now = 0.0;
        foreach (var (message, seconds) in _sent)
        {
            intake.Pass(seconds - now);
            intake.Intake.Take(message);
            now = seconds;
        }

        intake.Pass(11);
        return intake;
    }
}
