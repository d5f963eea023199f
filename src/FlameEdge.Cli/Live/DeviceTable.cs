using FlameEdge.Cli.Output;
using FlameEdge.Client.Devices;
using FlameEdge.Diagnostics;
using Spectre.Console;

namespace FlameEdge.Cli.Live;

/// <summary>Devices as a table, one line each.</summary>
/// <param name="text">Formats the cells.</param>
internal sealed class DeviceTable(DeviceText text)
{
    // The characters between two cells: a border, and a space on each side of it.
    private const int Between = 3;
    private const int ShortestText = 4;

    // An alarm's text is not understandable with fewer characters.
    private const int MinWhy = 24;
    private const string Why = "why";

    // A narrow terminal drops these columns, in this order.
    private static readonly string[] s_dispensable = ["since", "unusual", "dataset"];

    /// <summary>The table of these devices, in this order.</summary>
    /// <param name="selected">The device that keys act on; null if the table is not interactive.</param>
    /// <param name="width">
    /// The maximum length of a line. Columns are dropped and texts are cut to fit. Null for a table that may wrap.
    /// </param>
    public Table Of(IReadOnlyList<DeviceReading> devices, DeviceId? selected = null, int? width = null)
    {
        var columns = ColumnsOf(devices, selected);
        foreach (var name in width is null ? [] : s_dispensable)
        {
            if (WidthOf(columns.Select(column => column.Name == Why ? Math.Min(MinWhy, column.Width) : column.Width)) > width)
            {
                columns.RemoveAll(column => column.Name == name);
            }
        }

        int[] widths = [.. columns.Select(static column => column.Width)];
        while (WidthOf(widths) > width && widths.Max() > ShortestText)
        {
            widths[widths.IndexOf(widths.Max())]--;
        }

        var table = Terminal.Table([.. columns.Select((column, index) => PlainText.Cut(column.Name, widths[index]))]);
        foreach (var (row, device) in devices.Index())
        {
            var style = StyleOf(device, device.Id == selected);
            table.AddRow(columns.Select((column, index) => new Text(column.Cut(row, widths[index]), style)));
        }

        return table;
    }

    private static int WidthOf(IEnumerable<int> widths) => widths.Sum(static width => width + Between) + 1;

    private List<Column> ColumnsOf(IReadOnlyList<DeviceReading> devices, DeviceId? selected)
    {
        List<Column> columns =
        [
            Column.Of("agent", devices, device =>
                $"{(selected is null ? string.Empty : device.Id == selected ? "> " : "  ")}{device.Id.Agent}"
            ),
            Column.Of("dataset", devices, static device => device.Id.Dataset),
            Column.Of("device", devices, static device => PlainText.Of(device.Name)),
            Column.Of("state", devices, static device => $"{DeviceText.Word(device)}{(device.Question is null ? string.Empty : " ?")}"),
            Column.Of("class", devices, DeviceText.ClassOf),
            Column.Of("measured", devices, DeviceText.Numbers),
            Column.Of("states", devices, DeviceText.States),
            Column.Of("limits", devices, DeviceText.Limits),
            Column.Of("unusual", devices, DeviceText.Unusual),
            Column.Of("since", devices, text.Since),
            Column.Of(Why, devices, text.WhyNow),
        ];
        columns.RemoveAll(static column =>
            column.Name is "class" or "measured" or "states" or "limits" && column.Cells.All(static cell => cell.Length == 0)
        );
        return columns;
    }

    private static Style StyleOf(DeviceReading device, bool isSelected) =>
        new(
            device.Condition switch
            {
                DeviceCondition.Alarm => device.Alarm?.Value.Severity == "warning" ? Color.Yellow : Color.Red,
                DeviceCondition.Unknown or DeviceCondition.Paused => Color.Grey,
                _ => null,
            },
            decoration: isSelected ? Decoration.Bold : Decoration.None
        );

    private sealed record Column(string Name, string[] Cells)
    {
        public int Width { get; } = Cells.Append(Name).Max(static cell => cell.Length);

        // The names of like machines differ at their end.
        public string Cut(int row, int width) =>
            Name == "device" && Cells[row].Length > width
                ? PlainText.Of($"…{Cells[row][^(width - 1)..]}")
                : PlainText.Cut(Cells[row], width);

        public static Column Of(string name, IReadOnlyList<DeviceReading> devices, Func<DeviceReading, string> cell) =>
            new(name, [.. devices.Select(cell)]);
    }
}
