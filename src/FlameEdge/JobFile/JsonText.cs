using System.Buffers;
using System.Text;
using System.Text.Json;

namespace FlameEdge.JobFile;

/// <summary>Writes JSON to a text stream in pieces, so that a plan of a million workers is never in memory as one text.</summary>
internal sealed class JsonText : IDisposable
{
    // The text of a piece stays below the size of large objects, which are collected late.
    private const int PieceBytes = 1 << 15;
    private readonly ArrayBufferWriter<byte> _buffer = new(2 * PieceBytes);
    private readonly TextWriter _output;

    public JsonText(TextWriter output)
    {
        _output = output;
        Json = new(_buffer, new() { Indented = true, NewLine = "\n" });
    }

    /// <summary>The writer for the values.</summary>
    public Utf8JsonWriter Json { get; }

    /// <summary>Flushes the buffer to the stream if it is full enough. Call it between values.</summary>
    /// <param name="isUrgent">True to flush it in any case.</param>
    public void Drain(bool isUrgent = false)
    {
        if (isUrgent || Json.BytesPending + _buffer.WrittenCount > PieceBytes)
        {
            Empty();
        }
    }

    /// <summary>Writes the remaining JSON and a final line break.</summary>
    public void Dispose()
    {
        Empty();
        Json.Dispose();
        _output.WriteLine();
        _output.Flush();
    }

    private void Empty()
    {
        Json.Flush();
        _output.Write(Encoding.UTF8.GetString(_buffer.WrittenSpan));
        _buffer.ResetWrittenCount();
    }
}
