namespace FlameEdge.Data.Csv;

/// <summary>Fills the whole buffer in each read, except at the end of the text.</summary>
/// <remarks>
/// Sep 0.18 needs this. If a read ends between two CRs, Sep keeps the second one for its next buffer, but goes on to fill the present one.
/// That CR then ends a line thousands of characters later, in the middle of a row.
/// </remarks>
/// <param name="text">The caller disposes it.</param>
internal sealed class FilledText(TextReader text) : TextReader
{
    /// <inheritdoc/>
    public override int Read(char[] buffer, int index, int count) => Read(buffer.AsSpan(index, count));

    /// <inheritdoc/>
    public override int Read(Span<char> buffer)
    {
        var length = 0;
        while (length < buffer.Length && text.Read(buffer[length..]) is > 0 and var read)
        {
            length += read;
        }

        return length;
    }
}
