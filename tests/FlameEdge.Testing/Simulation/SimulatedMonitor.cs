using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Control.Content;
using FlameEdge.Diagnostics;
using FlameEdge.Live;
using FlameEdge.Live.Classifying;
using FlameEdge.Topology;

namespace FlameEdge.Testing.Simulation;

/// <summary>The real part of a monitor that chooses among a job's models. It has no windows, so the fleet decides its trials.</summary>
internal sealed class SimulatedMonitor : IAsyncDisposable
{
    private const string Dataset = "room";
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(10);
    private readonly BackgroundLoop _running;

    public SimulatedMonitor(SimulatedFleet fleet, Device device, LearnedModelName name)
    {
        Models = new(device.Disk.State);
        Models.Use([name.ToString()]);
        _running = new(token => RunAsync(fleet, device, name, token));
    }

    public JobModels Models { get; }

    /// <summary>The SHA-256 of the file that it has opened for use; null for none.</summary>
    public string? Used { get; private set; }

    public LiveModel? Report { get; private set; }

    public ValueTask DisposeAsync() => _running.DisposeAsync();

    private static TrialOutcome Judge(SimulatedFleet fleet, Device device, string hash)
    {
        var fault = device.TrialFault ?? fleet.TrialFault;
        if (fault is not null)
        {
            device.Disk.RefusedModels[hash] = true;
            fleet.RefusedModels.Add((device.Name, hash));
        }

        return new(fault, fleet.TrialWindows);
    }

    private async Task RunAsync(SimulatedFleet fleet, Device device, LearnedModelName name, CancellationToken cancellationToken)
    {
        var watch = new JobModelWatch(
            Dataset,
            name,
            Models,
            static (file, _) => new OpenedFile(ContentExchange.HashOf(file)),
            (_, tried, _) => Task.FromResult(Judge(fleet, device, ((OpenedFile)tried).Hash)),
            fleet.Clock
        );
        string? refused = null;
        byte[] posted = [];
        while (true)
        {
            try
            {
                foreach (var hash in device.RefusedModels.Where(hash => Models.IsWithdrawn(name, hash)))
                {
                    device.Disk.RefusedModels.TryRemove(hash, out _);
                }

                var opened = await watch.PollAsync(cancellationToken) as OpenedFile;
                Used = opened?.Hash ?? (watch.HasLeftModel ? null : Used);
                device.Disk.RefusedModels.TryRemove(Used ?? string.Empty, out _);
                device.HasNoModel = Used is null;
                refused = opened is null ? refused : null;
            }
            catch (ModelMismatchException error)
            {
                refused = error.Message;
            }

            Report = watch.Describe(new() { Model = name.ToString(), Refused = refused });
            var json = JsonSerializer.SerializeToUtf8Bytes(Report, LiveJson.Default.LiveModel);
            if (!json.AsSpan().SequenceEqual(posted))
            {
                posted = json;
                await fleet.Reports.PostAsync(new(new(device.Name), Dataset, string.Empty, LiveKind.Model), json, cancellationToken);
            }

            await Task.Delay(s_pollInterval, fleet.Clock, cancellationToken);
        }
    }

    private sealed record OpenedFile(string Hash) : IWindowClassifier
    {
        public IReadOnlyList<string> Classes => ["c0", "c1", "c2"];

        public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window) => null;

        public void Dispose()
        {
            // Nothing native.
        }
    }
}
