using System.Text;
using FlameEdge.Channels;
using FlameEdge.Live.Classifying;
using FlameEdge.Live.Devices;
using FlameEdge.Telemetry;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Live.HomeAssistant;

/// <summary>When devices are announced again.</summary>
public sealed class AnnouncedClassesTests
{
    [Fact]
    public void A_model_with_other_classes_announces_the_devices_again()
    {
        var terms = new MonitorRules
        {
            Dataset = "presses",
            Form = new(["x"], string.Empty),
            HasDevices = true,
            RaiseAfter = default,
            ClearAfter = default,
            Model = "machines.onnx",
        };
        var monitor = new DatasetMonitor(terms, new FakeTimeProvider(), (level, _, outputs, _) =>
            Encoding.UTF8.GetBytes($"{level}: {string.Join(", ", outputs.Classes)}")
        );
        monitor.NoteMessage("press-1", FieldSigns.All);

        monitor.Model.Use(new Named("healthy", "bearing"));
        Assert.Equal(["press-1: healthy, bearing"], Announced(monitor));
        monitor.Model.Use(new Named("healthy", "bearing"));
        Assert.Empty(Announced(monitor));
        monitor.Model.Use(new Named("healthy", "bearing", "belt"));
        Assert.Equal(["press-1: healthy, bearing, belt"], Announced(monitor));
    }

    private static IEnumerable<string> Announced(DatasetMonitor monitor) =>
        monitor
            .Turns.TakeDue()
            .Posts.Where(post => post.Kind == LiveKind.Discovery)
            .Select(post => Encoding.UTF8.GetString(post.Payload ?? []));

    private sealed class Named(params string[] classes) : IWindowClassifier
    {
        public IReadOnlyList<string> Classes => classes;

        public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window) => null;

        public void Dispose()
        {
            // Nothing is open.
        }
    }
}
