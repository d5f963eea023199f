using System.IO.Hashing;
using System.Runtime.InteropServices;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Relative;

/// <summary>A site's labelled windows as they were measured, each with its device. Not thread-safe.</summary>
/// <remarks>
/// Only rows from the dataset's <c>label</c> are saved here. Answers are stored with their dataset, which provides them again at each
/// start.
/// </remarks>
/// <param name="classCount">How many classes there can be.</param>
/// <param name="width">Values of a window.</param>
internal sealed class RelativeRows(int classCount, int width) : IRemembered
{
    /// <summary>The maximum number of rows from which a specialist is made.</summary>
    public const int MaxRows = 80;

    private readonly Queue<DeviceRow>[] _labelled = [.. Enumerable.Range(0, classCount).Select(static _ => new Queue<DeviceRow>())];
    private readonly IReadOnlyList<DeviceRow>[] _answered = [.. Enumerable.Repeat<IReadOnlyList<DeviceRow>>([], classCount)];
    private readonly ulong[] _answerKeys = new ulong[classCount];

    /// <summary>Returns a hash of a window's values.</summary>
    public static ulong KeyOf(float[] window) => XxHash3.HashToUInt64(MemoryMarshal.AsBytes(window.AsSpan()));

    /// <summary>The rows of a class: those of answers, then those of the dataset's <c>label</c>.</summary>
    public IEnumerable<DeviceRow> Of(int label) => _answered[label].Concat(_labelled[label]);

    /// <summary>The number of rows of a class.</summary>
    public int Count(int label) => _answered[label].Count + _labelled[label].Count;

    /// <summary>
    /// Adds a row that the dataset's <c>label</c> gave. More rows of the first class are kept, because they can serve as usual windows.
    /// </summary>
    public void Add(int label, DeviceRow row)
    {
        _labelled[label].Enqueue(row);
        if (_labelled[label].Count > (label == 0 ? UsualWindow.MaxCount : MaxRows))
        {
            _labelled[label].Dequeue();
        }
    }

    /// <summary>Removes all rows of a class.</summary>
    public void Clear(int label)
    {
        _labelled[label].Clear();
        SetAnswers(label, []);
    }

    /// <summary>Replaces the rows of all answers for a class. Returns true if they changed.</summary>
    public bool SetAnswers(int label, IReadOnlyList<DeviceRow> rows)
    {
        var key = rows.Aggregate(0UL, static (sum, row) => sum + KeyOf(row.Values));
        var areOthers = key != _answerKeys[label];
        _answerKeys[label] = key;
        _answered[label] = rows;
        return areOthers;
    }

    /// <inheritdoc/>
    public void Write(SnapshotWriter writer) => writer.Items(_labelled, rows => writer.Items(rows, row =>
            {
                writer.Text(row.Device ?? string.Empty);
                writer.Floats(row.Values);
            }));

    /// <inheritdoc/>
    public void Read(SnapshotReader reader)
    {
        SnapshotReader.Require(reader.Whole() == classCount, "it has other classes");
        for (var label = 0; label < classCount; label++)
        {
            foreach (var (device, values) in reader.Items(() => (reader.Text(), reader.Floats())))
            {
                SnapshotReader.Require(values.Length == width, "its rows have other values");
                Add(label, new(device.Length == 0 ? null : device, values));
            }
        }
    }
}

/// <summary>A window as it was measured.</summary>
/// <param name="Device">The device as a topic's level; null for a stored row that does not name its device.</param>
/// <param name="Values">The window's values in the job's order, with NaN for missing ones.</param>
internal sealed record DeviceRow(string? Device, float[] Values);
