using FlameEdge.Control.Jobs;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Testing;
using FlameEdge.Testing.Simulation;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Control.Keeping;

/// <summary>Which copies of rows a gateway learns after a revert.</summary>
[Collection(VirtualClock.Alone)]
[Trait("group", "all")]
public sealed class WithdrawnRowsTests
{
    [Theory]
    [InlineData(false, 0, 3)]
    [InlineData(false, 1, 2)]
    [InlineData(false, 2, 1)]
    [InlineData(true, 1, 2)]
    public async Task A_gateway_goes_back_to_the_copies_of_the_model_that_stays(bool isAway, int reverts, int month)
    {
        await using var fleet = new SimulatedFleet { RoundTime = TimeSpan.FromSeconds(4) };
        await fleet.StartAsync(devices: 3);
        var files = new Dictionary<Device, MonthlyFile>();
        foreach (var device in fleet.Devices)
        {
            var file = new MonthlyFile(Path.Combine(fleet.Folder, $"{device.Name}.csv"), () => fleet.Generations.Count);
            files[device] = file;
            await File.WriteAllTextAsync(file.Path, Corners.Csv(device.Name, [0, 1, 2], after: 0), TestContext.Current.CancellationToken);
            await device.StopAsync();
            device.Adapt = setup => setup with { Datasets = file };
            await device.SwitchOnAsync();
        }

        Enumerable.Range(0, 3).ToList().ForEach(_ => Learn(fleet));
        var watched = fleet.Devices[^1];
        await (isAway ? watched.SwitchOffAsync() : Task.CompletedTask);
        Enumerable.Range(0, reverts).ToList().ForEach(_ => fleet.Ask("previous"));
        if (isAway)
        {
            Learn(fleet);
            await fleet.ReplaceControllerAsync(fleet.ControllerState);
            await watched.SwitchOnAsync();
            fleet.Pass(SimulatedFleet.Step);
        }

        Learn(fleet);
        Assert.Equal(month, files[watched].Found[fleet.Generations.Count]);

        fleet.Ask("deleted");
        fleet.PassUntil(() => watched.Disk.Jobs.IsEmpty);
        fleet.Pass(SimulatedFleet.Step);
        Assert.All(["row_copies", "earlier_row_copies", "row_copy_runs"], collection => Assert.Empty(watched.Disk.State.List(collection)));
    }

    private static void Learn(SimulatedFleet fleet)
    {
        var run = fleet.Generations.Count + 1;
        fleet.Submit(new DrawnJob("flat", Rounds: 2) { Repeats = true });
        fleet.PassUntil(() => fleet.Generations.Count == run && fleet.Status is { State: JobPhase.Completed, Trial: null });
    }

    // Marks the copies with the month in which they are made, and notes which ones each month has begun with.
    private sealed record MonthlyFile(string Path, Func<int> Month) : IDescribedDatasets
    {
        private readonly FileDatasets _files = new(new());

        public Dictionary<int, int?> Found { get; } = [];

        public async Task<DataReport?> SurveyAsync(DatasetSpec dataset, CancellationToken cancellationToken)
        {
            Found.TryAdd(Month(), dataset.Copies?.Rows);
            var report = await _files.SurveyAsync(FromFile(dataset), cancellationToken);
            return report is null ? null : report with { Copies = RowCopies.None with { Rows = Month() } };
        }

        public Task<DescribedRows> LoadAsync(DatasetSpec dataset, DataDescription? description, CancellationToken cancellationToken) =>
            _files.LoadAsync(FromFile(dataset), description, cancellationToken);

        public Task<DataDescription> CompleteAsync(DatasetSpec dataset, DataDescription description, CancellationToken cancellationToken) =>
            _files.CompleteAsync(FromFile(dataset), description, cancellationToken);

        private DatasetSpec FromFile(DatasetSpec dataset) =>
            dataset with
            {
                Copies = null,
                Source = new()
                {
                    Format = "csv",
                    Paths = [Path],
                    Label = "label",
                    Features = [new() { Column = "x" }, new() { Column = "y" }],
                },
            };
    }
}
