namespace FlameEdge.Data.Csv;

/// <summary>Leaves one blank between the cells of aligned columns, and none at the ends of a line. Quoted cells stay as they are.</summary>
/// <param name="text">The caller disposes it.</param>
internal sealed class AlignedText(TextReader text) : TextReader
{
    private readonly char[] _chars = new char[1 << 12];
    private int _at;
    private int _length;
    private bool _isQuoted;
    private bool _hasCell;
    private bool _hasGap;

    /// <inheritdoc/>
    public override int Read(char[] buffer, int index, int count) => Read(buffer.AsSpan(index, count));

    /// <inheritdoc/>
    public override int Read(Span<char> buffer)
    {
        var written = 0;
        while (written < buffer.Length && HasMore())
        {
            var next = _chars[_at];
            var endsLine = !_isQuoted && next is '\r' or '\n';
            if (!_isQuoted && next is ' ' or '\t')
            {
                _hasGap = _hasCell;
                _at++;
                continue;
            }

            if (_hasGap && !endsLine)
            {
                buffer[written++] = ' ';
            }
            else
            {
                buffer[written++] = _chars[_at++];
                _isQuoted ^= next == '"';

                // NumPy writes "# " before the header, which is no cell.
                _hasCell = !endsLine && (_hasCell || next != '#');
            }

            _hasGap = false;
        }

        return written;
    }

    private bool HasMore()
    {
        if (_at == _length)
        {
            _length = text.Read(_chars.AsSpan());
            _at = 0;
        }

        return _length > 0;
    }
}
