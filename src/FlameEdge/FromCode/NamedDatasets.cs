using System.Diagnostics.CodeAnalysis;
using FlameEdge.Models;
using FlameEdge.Topology;

namespace FlameEdge.FromCode;

/// <summary>The datasets that a program's code gives to its agents or to a run. Jobs name them like data on board.</summary>
internal sealed class NamedDatasets
{
    private readonly Dictionary<DatasetId, DatasetSpec> _datasets = [];

    /// <summary>The datasets by name.</summary>
    public IReadOnlyDictionary<DatasetId, DatasetSpec> All => _datasets;

    /// <summary>Checks the name of a dataset.</summary>
    /// <exception cref="ArgumentException">The name is not valid.</exception>
    public static void RequireName(string name)
    {
        if (!SafeName.IsSafe(name))
        {
            throw new ArgumentException(
                $"'{name}' cannot name a dataset: write 1 to {SafeName.MaxLength} of a-z, 0-9 and dashes",
                nameof(name)
            );
        }
    }

    /// <summary>Adds named rows.</summary>
    /// <exception cref="ArgumentException">The name is taken or not valid, or an option is not valid.</exception>
    public void AddRows<[DynamicallyAccessedMembers(RecordRows.Members)] T>(
        string name,
        string label,
        Func<CancellationToken, IAsyncEnumerable<T>> read,
        Action<RowsOptions>? configure
    )
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(label);
        RequireFree(name);
        var options = new RowsOptions();
        configure?.Invoke(options);
        var entry = RowsEntry.Of<T>(options, label);
        _datasets.Add(new(name), entry.Declare(name, label, entry.RowsOf(name, read)));
    }

    /// <summary>Adds arrays without names.</summary>
    /// <exception cref="ArgumentException">The name is taken or not valid.</exception>
    public void AddArrays(string name, Func<CancellationToken, Task<Dataset>> fetch)
    {
        RequireFree(name);
        var kind = new OwnKind(BuiltInKinds.Format, name, new(name, new SpecMapping(default, []), new()), fetch);
        var source = new SourceSpec { Format = "code", Own = kind };
        _datasets.Add(new(name), new() { Id = new(name), Source = source });
    }

    private void RequireFree(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        RequireName(name);
        if (_datasets.ContainsKey(new(name)))
        {
            throw new ArgumentException($"'{name}' cannot name a dataset: it is taken", nameof(name));
        }
    }
}
