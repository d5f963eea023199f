namespace FlameEdge.Topology.Reading;

/// <summary>Reads how an entry's csv files are written, where looking at them is not enough.</summary>
internal sealed class CsvFormReader(Fields dataset)
{
    private static readonly CsvSpec s_foundByLooking = new();

    /// <summary>What the entry says; all is found in the files where it says nothing.</summary>
    public CsvSpec Read()
    {
        if (dataset.Mapping("csv") is not { } node)
        {
            return s_foundByLooking;
        }

        var fields = new Fields(node, "csv", JobKeys.Csv, dataset.Problems);
        return new()
        {
            Separator = Separator(fields),
            DecimalMark = fields.OneOf("decimal", [".", ","])?[0],
            Header = fields.Text("header") is "none" ? 0 : fields.Whole("header", 1),
            Missing = [.. fields.Scalars("missing").Select(mark => mark.Text.Trim())],
        };
    }

    private static char? Separator(Fields fields)
    {
        if (fields.Scalar("separator") is not { } scalar)
        {
            return null;
        }

        if (scalar.Text is "tab" or "\\t")
        {
            return '\t';
        }

        if (scalar.Text is [var only] && !char.IsLetterOrDigit(only) && only is not ('"' or '\r' or '\n' or '.' or '-'))
        {
            return only;
        }

        fields.Wrong(scalar, "separator", "one character such as ';', or tab");
        return null;
    }
}
