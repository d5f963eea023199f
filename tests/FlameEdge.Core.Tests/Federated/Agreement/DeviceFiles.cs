using System.Collections.Concurrent;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Agreement;

/// <summary>Files of devices that have met different states: one row in turn of each, with a feature that tells them apart.</summary>
internal sealed class DeviceFiles(IReadOnlyDictionary<DatasetId, string[]> states) : IDescribedDatasets
{
    private const int RowsPerState = 10;

    // What a sensor shows in each state, whatever number the class has.
    private static readonly Dictionary<string, float> s_readings = new(StringComparer.OrdinalIgnoreCase)
    {
        ["hot"] = 2,
        ["ok"] = 0,
        ["worn"] = -2,
        ["0"] = 0,
        ["1"] = 2,
    };

    /// <summary>The classes each dataset was loaded with.</summary>
    public ConcurrentDictionary<string, IReadOnlyList<string>> Used { get; } = new(StringComparer.Ordinal);

    public Task<DataReport?> SurveyAsync(DatasetSpec dataset, CancellationToken cancellationToken)
    {
        var found = states.GetValueOrDefault(dataset.Id) ?? throw new DatasetException($"{dataset.Id}.csv: the file does not exist");
        return Task.FromResult<DataReport?>(
            new()
            {
                Source = $"{dataset.Id}.csv",
                Label = "state",
                Labels = found.All(name => int.TryParse(name, out _)) ? LabelKind.Numbers : LabelKind.Names,
                Rows = found.Length * RowsPerState,
                Classes = [.. found.Order(StringComparer.Ordinal).Select(name => new ReportedClass(name, RowsPerState))],
                Columns = [new() { Column = "temperature" }],
            }
        );
    }

    public Task<DescribedRows> LoadAsync(DatasetSpec dataset, DataDescription? description, CancellationToken cancellationToken)
    {
        var classes = description?.Classes ?? [.. states[dataset.Id].Order(StringComparer.Ordinal)];
        Used[dataset.Id.Value] = classes;
        string[] rows = [.. Enumerable.Range(0, RowsPerState).SelectMany(_ => states[dataset.Id])];
        int[] labels =
        [
            .. rows.Select(name =>
                Enumerable.Range(0, classes.Count).First(index => classes[index].Equals(name, StringComparison.OrdinalIgnoreCase))
            ),
        ];
        return Task.FromResult(
            new DescribedRows(
                new Dataset(dataset.Id.Value, [1], classes.Count, Array.ConvertAll(rows, name => s_readings[name]), labels),
                []
            )
        );
    }

    public Task<DataDescription> CompleteAsync(DatasetSpec dataset, DataDescription description, CancellationToken cancellationToken) =>
        Task.FromResult(description);
}
