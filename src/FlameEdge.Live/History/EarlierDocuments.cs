using FlameEdge.State;

namespace FlameEdge.Live.History;

/// <summary>What documents of the history held before this run first wrote them. Not thread-safe.</summary>
internal sealed class EarlierDocuments
{
    // Enough for the first hour of about a hundred devices. Beyond it, each further document counts as this run's own.
    private const int MaxBytes = 2 << 20;
    private const int BytesOfEntry = 160;

    private readonly Dictionary<(string Collection, string Key), byte[]?> _documents = [];
    private long _bytes;

    public bool IsEmpty => _bytes == 0;

    /// <summary>Notes a document before its first change.</summary>
    /// <param name="document">Null if there is none.</param>
    public void Add(string collection, string key, byte[]? document)
    {
        _documents[(collection, key)] = document;
        _bytes += BytesOfEntry + (document?.Length ?? 0);
    }

    /// <summary>False if this run has not written that document.</summary>
    public bool MayHaveChanged(string collection, string key) => _bytes > MaxBytes || _documents.ContainsKey((collection, key));

    /// <summary>The document before this run; null if there was none, or if it is not known.</summary>
    public byte[]? Of(string collection, string key) => _documents.GetValueOrDefault((collection, key));

    /// <summary>The change that puts that document back, or deletes this run's.</summary>
    public StateChange Restore(string collection, string key) =>
        Of(collection, key) is { } document ? new StateChange(collection, key, document) : new StateChange(collection, key, null);
}
