using System.Buffers;
using FlameEdge.Control.Content;
using FlameEdge.Federated;

namespace FlameEdge.Agent;

/// <summary>A snapshot as its difference from an earlier one of the same aggregator.</summary>
internal static class SnapshotDifference
{
    // The records of all rounds grow at their end, and the data's description stays as it is.
    private static readonly byte[][] s_marks = ["\"rounds\":{"u8.ToArray(), "\"description\":"u8.ToArray()];

    /// <summary>Computes the difference; null if the snapshots have little in common.</summary>
    public static byte[]? Make(SnapshotText known, TakenSnapshot snapshot)
    {
        // A difference saves nothing on the model, which may be large.
        var text = snapshot.Text;
        if (
            known.Records != text.Records
            || known.RecordBytes > text.RecordBytes
            || text.Length < snapshot.ModelBytes / ContentDifference.LeastSaving
        )
        {
            return null;
        }

        var content = new ArrayBufferWriter<byte>();
        content.Write(text.Before);
        text.Records.Read(known.RecordBytes, text.RecordBytes, content.Write);
        content.Write(text.After);
        snapshot.ReadModel(content.Write);
        return ContentDifference.Make(
            [.. known.Before, .. known.After],
            content.WrittenSpan,
            new(known.Before.Length, text.Before.Length, known.RecordBytes),
            s_marks
        );
    }
}
