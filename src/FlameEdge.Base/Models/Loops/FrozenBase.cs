using FlameEdge.Diagnostics;
using FlameEdge.Parameters.Tensors;

namespace FlameEdge.Models.Loops;

/// <summary>The tensors that the model's framework has frozen. Each site has its own copy, and a job sends only their hashes.</summary>
/// <remarks>Those that the job names under <c>freeze</c> do not belong to it: each site gets them once, with the job's file.</remarks>
internal sealed class FrozenBase
{
    // The library peft keeps a frozen, unused copy of each layer that it trains whole. That of a new head is random at each site.
    private const string SparePart = ".original_module.";

    private readonly TensorFile _file;
    private readonly Dictionary<string, string> _omitted;
    private readonly Lazy<Dictionary<string, string>> _hashes;

    /// <param name="file">The whole file, or one that has hashes in place of the base.</param>
    /// <param name="sent">The tensors that the job names under <c>freeze</c>.</param>
    /// <exception cref="ModelMismatchException">The file's metadata is damaged.</exception>
    public FrozenBase(TensorFile file, IReadOnlySet<string> sent)
    {
        _file = file;
        var listed = TensorKinds.NamesOf(file.Header, TensorHeader.FrozenKey);
        var entries = file.Header.Entries;
        _omitted = listed is null ? [] : OmittedTensors.Of(file.Header);

        // A loop without any gradient changes its parameters by hand.
        var frozen = listed is null || entries.All(entry => !entry.Type.IsFloat || listed.Contains(entry.Name)) ? [] : listed;
        Sent = sent.Concat(frozen.Where(static name => name.Contains(SparePart, StringComparison.Ordinal)))
            .ToHashSet(StringComparer.Ordinal);
        Names = entries
            .Select(static entry => entry.Name)
            .Where(name => frozen.Contains(name) && !Sent.Contains(name))
            .Concat(_omitted.Keys)
            .ToHashSet(StringComparer.Ordinal);
        Others = [.. entries.Where(entry => !Names.Contains(entry.Name))];
        _hashes = new(ReadHashes);
    }

    public IReadOnlySet<string> Names { get; }

    /// <summary>The frozen tensors that each site gets once, with the job's file.</summary>
    public IReadOnlySet<string> Sent { get; }

    /// <summary>The file's tensors that do not belong to the base, with their places in the file.</summary>
    public IReadOnlyList<TensorEntry> Others { get; }

    /// <summary>The hash of each tensor. The first call reads all of the base that the file has.</summary>
    public Dictionary<string, string> Hashes => _hashes.Value;

    /// <summary>The hashes of those of its tensors that a loop has.</summary>
    public Dictionary<string, string> HashesIn(IWeights weights) =>
        weights
            .Tensors.Where(tensor => Names.Contains(tensor.Name))
            .DistinctBy(static tensor => tensor.Name, StringComparer.Ordinal)
            .ToDictionary(
                static tensor => tensor.Name,
                tensor => OmittedTensors.HashOf(WeightFiles.BytesOf(weights, WeightFiles.EntryOf(tensor))),
                StringComparer.Ordinal
            );

    /// <summary>The tensors that a loop lacks, or has with other values.</summary>
    public List<string> DifferentIn(IReadOnlyDictionary<string, string> own) =>
        [.. Hashes.Where(wanted => own.GetValueOrDefault(wanted.Key) != wanted.Value).Select(static wanted => wanted.Key)];

    /// <summary>Checks that a site's loop has this base.</summary>
    /// <exception cref="ModelMismatchException">It lacks a tensor, or has other values.</exception>
    public void Require(IReadOnlyDictionary<string, string> own, LoopSite site)
    {
        // An agent shortens a long reason, so the remedies come before the tensor's name.
        if (DifferentIn(own) is [_, ..] different)
        {
            throw new ModelMismatchException(
                $"{site.Worker} has another frozen base than the model file: "
                    + "load the same base in each loop before round 1, or name it under model.freeze to send it once. "
                    + $"It differs in {ShortList.Of(different, most: 1)}"
            );
        }
    }

    /// <summary>The file as a submission sends it: with hashes in place of the base.</summary>
    public byte[] FileWithout()
    {
        Dictionary<string, string> metadata = new(_file.Header.Metadata, StringComparer.Ordinal)
        {
            [OmittedTensors.Key] = OmittedTensors.TextOf(Hashes),
        };
        using var target = new MemoryStream();
        target.Write(TensorHeader.Of(Others, metadata).ToBytes());
        foreach (var entry in Others)
        {
            _file.CopyTo(entry, target);
        }

        return target.ToArray();
    }

    private Dictionary<string, string> ReadHashes()
    {
        Dictionary<string, string> hashes = new(_omitted, StringComparer.Ordinal);
        foreach (var entry in _file.Header.Entries.Where(entry => Names.Contains(entry.Name)))
        {
            hashes[entry.Name] = OmittedTensors.HashOf(_file, entry);
        }

        return hashes;
    }
}
