using FlameEdge.Files;
using FlameEdge.Topology;

namespace FlameEdge.Agent;

/// <summary>The files that the gateway's own configuration declares. Jobs and remote configuration read them only as declared.</summary>
/// <param name="datasets">The owner's datasets.</param>
internal sealed class DeclaredFiles(IEnumerable<DatasetSpec> datasets)
{
    private readonly Declaration[] _all =
    [
        .. datasets.Where(static dataset => dataset.Source is { Code: null }).Select(static dataset => new Declaration(dataset)),
    ];

    /// <summary>For a gateway that declares nothing.</summary>
    public static DeclaredFiles None { get; } = new([]);

    /// <summary>Returns a folder that opens no declared file.</summary>
    public DataFolder Guard(DataFolder folder) => Guard(folder, []);

    /// <summary>Returns the dataset as it may be read from the folder. The owner's declaration fills in what it leaves open.</summary>
    /// <remarks>Its pool may list the files of other gateways. So a source of the pool is refused only when it is opened.</remarks>
    public DatasetSpec Confine(DatasetSpec dataset, DataFolder folder) =>
        dataset with
        {
            Source = dataset.Source is { } source ? Confine(source, dataset.Part, folder) : null,
            Standardize = dataset.Standardize with { Pool = [.. dataset.Standardize.Pool.Select(pooled => Confine(pooled, null, folder))] },
        };

    /// <summary>Why the dataset may not be read; null if it keeps to the declarations of all its files.</summary>
    public string? Refusal(DatasetSpec dataset) =>
        dataset.Source is not { } source
            ? null
            : (
                from path in source.Paths
                let owners = Array.FindAll(_all, declaration => declaration.Covers(path))
                where owners.Length > 0 && Array.TrueForAll(owners, owner => owner.Excess(source, dataset.Part) is not null)
                select $"dataset '{dataset.Id}' asks for {owners[0].Excess(source, dataset.Part)} of {Path.GetFileName(path)}, "
                    + $"but the gateway's owner has declared this file otherwise; use it as declared, with 'onBoard: {owners[0].Id}', "
                    + "or change the gateway's own configuration"
            ).FirstOrDefault();

    private SourceSpec Confine(SourceSpec source, PartSpec? part, DataFolder folder)
    {
        List<string> opened = [];
        source = source with { Csv = source.Csv with { IsHeaderRemote = true } };
        foreach (var path in source.Paths)
        {
            if (Array.Find(_all, declaration => declaration.Covers(path) && declaration.Excess(source, part) is null) is { } owner)
            {
                source = owner.Complete(source);
                opened.AddRange(owner.Files);
            }
        }

        return source with
        {
            Folder = Guard(folder, opened),
        };
    }

    private DataFolder Guard(DataFolder folder, List<string> opened) =>
        _all.Length == 0 ? folder : folder.Without(_all.SelectMany(static declaration => declaration.Files).Except(opened));
}
