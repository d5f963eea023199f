using FlameEdge.Collaborative.Snapshots;
using FlameEdge.JobFile.Reading;
using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Live;

/// <summary>
/// The classes of a live site: those that its job began with, and spare outputs of its network for classes that people name later.
/// Thread-safe.
/// </summary>
internal sealed class LiveClasses : IRemembered
{
    private const int Step = 8;
    private readonly Lock _gate = new();
    private readonly string[] _names;
    private int _known;
    private string? _unplaced;

    /// <param name="first">The classes of the job.</param>
    /// <param name="hasSpare">False for a network that has no other outputs.</param>
    public LiveClasses(IReadOnlyList<string> first, bool hasSpare = true)
    {
        Common = _known = first.Count;
        _names = [.. first, .. Enumerable.Range(first.Count, hasSpare ? Step - (first.Count % Step) : 0).Select(SpareName)];
        LabelIds = [.. _names.Select(SiteSetup.LabelId)];
    }

    /// <summary>All outputs of the network, spare ones included.</summary>
    public IReadOnlyList<string> All => _names;

    /// <summary>The number of leading classes that all sites of the job share.</summary>
    public int Common { get; }

    /// <summary>The ids of the classes in packets. The id of a spare output changes when it gets a name.</summary>
    public ulong[] LabelIds { get; }

    /// <summary>What people have corrected. A name that they have given up gets no output.</summary>
    public LabelCorrections Corrections { get; set; } = LabelCorrections.None;

    /// <summary>The names of the outputs that are or were in use. That of a removed class is empty.</summary>
    public IReadOnlyList<string> Known
    {
        get
        {
            lock (_gate)
            {
                return _names[.._known];
            }
        }
    }

    /// <summary>The classes that were named after the job began.</summary>
    public IReadOnlyList<string> Added => [.. Known.Skip(Common).Where(static name => name.Length > 0)];

    /// <summary>The last class for which no output was left; null for none.</summary>
    public string? Unplaced => Volatile.Read(ref _unplaced);

    /// <summary>Assigns spare outputs to new classes, and returns those classes.</summary>
    public IReadOnlyList<string> Add(IEnumerable<string> others)
    {
        lock (_gate)
        {
            var before = Known;
            foreach (var name in others)
            {
                Find(name);
            }

            return [.. Known.Except(before, StringComparer.Ordinal)];
        }
    }

    /// <summary>The name of an output; null for a spare one.</summary>
    public string? NameOf(int label)
    {
        lock (_gate)
        {
            return label < _known && _names[label].Length > 0 ? _names[label] : null;
        }
    }

    /// <summary>Returns the output of a class. A new class takes a spare output. Returns null if none is left.</summary>
    public int? Find(string name)
    {
        lock (_gate)
        {
            return IndexOf(name) is >= 0 and var found ? found
                : Corrections.NameOf(name) == name ? Place(ComposedText.Of(name))
                : null;
        }
    }

    /// <summary>The output of a class; null if it has none.</summary>
    public int? LabelOf(string name)
    {
        lock (_gate)
        {
            return IndexOf(name) is >= 0 and var found ? found : null;
        }
    }

    /// <summary>Gives an output another name. An empty one frees it.</summary>
    public void Rename(int label, string name)
    {
        lock (_gate)
        {
            _names[label] = name;
            LabelIds[label] = SiteSetup.LabelId(name.Length == 0 ? SpareName(label) : name);
            _known = Math.Max(_known, label + 1);
            _unplaced = name.Length == 0 ? null : _unplaced;
        }
    }

    /// <inheritdoc/>
    public void Write(SnapshotWriter writer) => writer.Items(Known, writer.Text);

    /// <inheritdoc/>
    public void Read(SnapshotReader reader)
    {
        // The stored order is that of the network's outputs, so two spellings of one name stay two classes.
        foreach (var (label, name) in reader.Items(reader.Text).Index())
        {
            SnapshotReader.Require(label < _names.Length, "it has more classes");
            Rename(label, name);
        }
    }

    private static string SpareName(int label) => $"spare {label}";

    // The freed output of a common class stays unused, because lent models need the same common outputs at all sites.
    private int? Place(string name)
    {
        lock (_gate)
        {
            var label = Array.IndexOf(_names, string.Empty, Common) is >= 0 and var freed ? freed : _known;
            if (label == _names.Length)
            {
                _unplaced = name;
                return null;
            }

            Rename(label, name);
            return label;
        }
    }

    // A job has names in composed Unicode form, and a dataset has them as they were typed.
    private int IndexOf(string name) =>
        Array.IndexOf(_names, name, 0, _known) is >= 0 and var exact ? exact : Array.IndexOf(_names, ComposedText.Of(name), 0, _known);
}
