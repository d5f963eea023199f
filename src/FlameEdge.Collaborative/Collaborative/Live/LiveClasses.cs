using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Topology.Reading;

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
        _names =
        [
            .. first,
            .. Enumerable.Range(first.Count, hasSpare ? Step - (first.Count % Step) : 0).Select(static index => $"spare {index}"),
        ];
        LabelIds = [.. _names.Select(SiteSetup.LabelId)];
    }

    /// <summary>All outputs of the network, spare ones included.</summary>
    public IReadOnlyList<string> All => _names;

    /// <summary>The number of leading classes that all sites of the job share.</summary>
    public int Common { get; }

    /// <summary>The ids of the classes in packets. The id of a spare output changes when it gets a name.</summary>
    public ulong[] LabelIds { get; }

    /// <summary>The classes that have a name.</summary>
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
    public IReadOnlyList<string> Added => [.. Known.Skip(Common)];

    /// <summary>The last class for which no output was left; null for none.</summary>
    public string? Unplaced => Volatile.Read(ref _unplaced);

    /// <summary>Assigns spare outputs to new classes, and returns those classes.</summary>
    public IReadOnlyList<string> Add(IEnumerable<string> others)
    {
        lock (_gate)
        {
            var before = _known;
            foreach (var name in others)
            {
                Find(name);
            }

            return _names[before.._known];
        }
    }

    /// <summary>The name of an output; null for a spare one.</summary>
    public string? NameOf(int label)
    {
        lock (_gate)
        {
            return label < _known ? _names[label] : null;
        }
    }

    /// <summary>Returns the output of a class. A new class takes a spare output. Returns null if none is left.</summary>
    public int? Find(string name)
    {
        lock (_gate)
        {
            return IndexOf(name) is >= 0 and var found ? found : Place(ComposedText.Of(name));
        }
    }

    /// <inheritdoc/>
    public void Write(SnapshotWriter writer) => writer.Items(Known, writer.Text);

    /// <inheritdoc/>
    public void Read(SnapshotReader reader)
    {
        // The stored order is that of the network's outputs, so two spellings of one name stay two classes.
        foreach (var name in reader.Items(reader.Text).Where(name => !Known.Contains(name)))
        {
            SnapshotReader.Require(Place(name) is not null, "it has more classes");
        }
    }

    private int? Place(string name)
    {
        lock (_gate)
        {
            if (_known == _names.Length)
            {
                _unplaced = name;
                return null;
            }

            (_names[_known], LabelIds[_known]) = (name, SiteSetup.LabelId(name));
            return _known++;
        }
    }

    // A job has names in composed Unicode form, and a dataset has them as they were typed.
    private int IndexOf(string name) =>
        Array.IndexOf(_names, name, 0, _known) is >= 0 and var exact ? exact : Array.IndexOf(_names, ComposedText.Of(name), 0, _known);
}
