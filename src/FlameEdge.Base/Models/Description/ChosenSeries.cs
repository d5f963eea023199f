namespace FlameEdge.Models.Description;

/// <summary>A condition of <c>rows.where</c> that chooses one of several series in a file.</summary>
/// <param name="Column">The column that identifies the series, such as <c>tag</c>.</param>
/// <param name="Value">The column's value in the rows of the series, such as <c>power</c>.</param>
internal sealed record ChosenSeries(string Column, string Value)
{
    // Such a column names where a value was measured, not what it is. A model of one machine is also used for others.
    private static readonly string[] s_devices = ["machine", "device", "meter", "node", "station", "site"];
    private static readonly string[] s_ends = ["", "id", "name"];

    /// <summary>The choices on which all datasets with several series in that column agree; null for none.</summary>
    /// <param name="reports">All datasets.</param>
    /// <param name="columns">The columns that identify a series in any dataset.</param>
    public static IReadOnlyList<ChosenSeries>? CommonTo(IReadOnlyList<DataReport> reports, IEnumerable<string> columns)
    {
        List<ChosenSeries> common = [];
        foreach (var column in columns.Where(static column => !NamesDevices(column)))
        {
            var choices = reports
                .Where(report => report.Series?.Contains(column) == true)
                .Select(report => report.Chosen?.FirstOrDefault(chosen => chosen.Column == column));
            if (choices.Distinct().ToList() is [{ } only])
            {
                common.Add(only);
            }
        }

        return common.Count > 0 ? common : null;
    }

    private static bool NamesDevices(string column)
    {
        var letters = string.Concat(column.Where(char.IsLetter));
        return s_devices.Any(device => s_ends.Any(end => letters.Equals(device + end, StringComparison.OrdinalIgnoreCase)));
    }
}
