namespace FlameEdge.Topology.Reading;

/// <summary>Reads the <c>csv</c> settings of a dataset entry, for files whose format cannot be detected.</summary>
internal sealed class CsvFormReader(Fields dataset)
{
    private static readonly CsvSpec s_foundByLooking = new();

    /// <summary>Reads the settings. Absent ones are later detected from the files.</summary>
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
