namespace FlameEdge.Data.Csv;

/// <summary>Counts the cells of a column that indicate its decimal mark.</summary>
internal struct DecimalMarks
{
    /// <summary>The number of cells that can be read only with a decimal comma, such as <c>21,5</c>.</summary>
    public long Commas { get; set; }

    /// <summary>The number of cells that can be read only with a decimal point, such as <c>21.5</c>.</summary>
    public long Points { get; set; }

    /// <summary>The number of ambiguous cells with a comma, such as <c>1,956</c>.</summary>
    public long EitherComma { get; set; }

    /// <summary>The number of ambiguous cells with a point, such as <c>1.956</c>.</summary>
    public long EitherPoint { get; set; }

    /// <summary>Counts a cell that is a number with either decimal mark.</summary>
    public void Add(ReadOnlySpan<char> number)
    {
        var comma = number.LastIndexOf(',');
        var point = number.LastIndexOf('.');
        if (comma >= 0 && point >= 0)
        {
            Count(isComma: comma > point);
            return;
        }

        var last = Math.Max(comma, point);
        if (last < 0)
        {
            return;
        }

        if (number[..last].Contains(number[last]))
        {
            Count(isComma: comma < 0); // 1,234,567: groups of thousands.
            return;
        }

        var start = number.IndexOfAnyInRange('0', '9');
        var after = number[(last + 1)..].IndexOfAnyExceptInRange('0', '9');
        var digitsAfter = after < 0 ? number.Length - last - 1 : after;
        if (digitsAfter != 3 || start > last || last - start > 3 || number[start] == '0')
        {
            Count(isComma: comma >= 0);
        }
        else if (comma >= 0)
        {
            EitherComma++;
        }
        else
        {
            EitherPoint++;
        }
    }

    /// <summary>The decimal mark that the cells indicate; null if they are ambiguous.</summary>
    /// <param name="file">The mark that other columns of the file have, or null.</param>
    public readonly char? Settle(char? file) =>
        Commas > Points ? ','
        : Points > 0 || EitherComma + EitherPoint == 0 ? '.'
        : file ?? (EitherComma > 0 ? null : '.');

    private void Count(bool isComma)
    {
        if (isComma)
        {
            Commas++;
        }
        else
        {
            Points++;
        }
    }
}
