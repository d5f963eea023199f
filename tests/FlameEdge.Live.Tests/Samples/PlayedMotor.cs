using System.Globalization;
using FlameEdge.Models;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Tests.Live.Samples;

/// <summary>A motor that sends one window of vibration in each message.</summary>
internal sealed class PlayedMotor
{
    /// <summary>The amplitude of a worn motor. That of a healthy one is 1.</summary>
    public const double Worn = 5;

    private const int Samples = 32;
    private readonly PortableRandom _random = new(82);

    /// <param name="features">The dataset's features; null for raw samples.</param>
    public PlayedMotor(List<string>? features = null)
    {
        Dataset.Features = features ?? ["samples"];
        Agent = new(Dataset, new() { Dataset = "motors", SilentAfter = "never" });
    }

    public TelemetrySettings Dataset { get; } =
        new()
        {
            Name = "motors",
            Filter = "motors/+",
            DeviceLevel = 1,
            Fields = ["x", "y"],
            Window = new() { Samples = Samples },
            Classes = ["ok", "worn"],
        };

    public PlayedAgent Agent { get; }

    public Task PlayAsync(TimeSpan length, TimeSpan step, double amplitude = 1) =>
        Agent.PlayAsync(length, step, () => Agent.Send("motors/m1", $$"""{"x":[{{Signal(amplitude)}}],"y":[{{Signal(1)}}]}"""));

    public async Task AnswerAsync(string text)
    {
        Assert.Null(Agent.Monitor.Requests.Answer("m1", text));
        await Agent.PlayAsync(TimeSpan.FromSeconds(10), TimeSpan.FromSeconds(5));
    }

    /// <summary>The labelled rows that a network gets.</summary>
    public Task<IReadOnlyList<LabelledRow>> RowsAsync() =>
        new AnswerRows(Agent.State, "motors", RowForm.Of(Dataset)).LearnedAsync(CancellationToken.None);

    private string Signal(double amplitude) =>
        string.Join(
            ',',
            Enumerable
                .Range(0, Samples)
                .Select(at => ((amplitude * Math.Sin(at)) + (0.1 * _random.Normal())).ToString("0.###", CultureInfo.InvariantCulture))
        );
}
