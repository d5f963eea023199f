using System.Globalization;
using FlameEdge.Models;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Hosting;

/// <summary>The datasets that a host's code provides.</summary>
internal sealed class HostedDatasets(KindCatalog kinds, Func<IServiceProvider> services)
{
    private readonly List<string> _datasets = [];

    /// <summary>The datasets that the host's code provides, written as in a job file.</summary>
    public SpecSequence Items =>
        new(
            new("AddDataset"),
            [
                .. _datasets.Select(
                    static (name, index) => new SpecMapping(new("AddDataset"), [Entry("name", name), Entry("format", FormatOf(index))])
                ),
            ]
        );

    /// <summary>Adds a dataset by registering a new format that needs no files.</summary>
    /// <exception cref="ArgumentException">The name is taken or not valid.</exception>
    public void Add(string name, Func<IServiceProvider, Func<CancellationToken, Task<Dataset>>> rows)
    {
        if (!SafeName.IsSafe(name) || _datasets.Contains(name))
        {
            throw new ArgumentException(
                $"'{name}' cannot name a dataset: it is taken, or is not 1 to {SafeName.MaxLength} of a-z, 0-9 and dashes",
                nameof(name)
            );
        }

        Func<CancellationToken, Task<Dataset>> fetch = token => rows(services())(token);
        kinds.Add(BuiltInKinds.Format, FormatOf(_datasets.Count), fetch);
        _datasets.Add(name);
    }

    private static string FormatOf(int index) => string.Create(CultureInfo.InvariantCulture, $"host-rows-{index + 1}");

    private static SpecEntry Entry(string key, string value) =>
        new(new SpecScalar(new("AddDataset"), key), new SpecScalar(new("AddDataset"), value));
}
