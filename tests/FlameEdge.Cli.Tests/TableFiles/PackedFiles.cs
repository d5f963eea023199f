using System.IO.Compression;
using System.Security;
using System.Text;

namespace FlameEdge.Cli.Tests.TableFiles;

/// <summary>Writes zip archives, and workbooks with the fewest parts.</summary>
internal static class PackedFiles
{
    private const string Main = "xmlns='http://schemas.openxmlformats.org/spreadsheetml/2006/main'";
    private const string Relations = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

    public static string Zip(string path, params (string Name, string Text)[] entries)
    {
        using var archive = new ZipArchive(File.Create(path), ZipArchiveMode.Create);
        foreach (var (name, text) in entries)
        {
            using var content = archive.CreateEntry(name).Open();
            content.Write(Encoding.UTF8.GetBytes(text));
        }

        return path;
    }

    /// <summary>A sheet with the name Hidden is hidden. A pair of a text and a number is a formula with its value.</summary>
    public static string Workbook(string path, params (string Name, object?[][] Rows)[] sheets)
    {
        var names = sheets.Select(
            static (sheet, at) =>
                $"<sheet name='{sheet.Name}' sheetId='{at + 1}' r:id='s{at}' state='{(sheet.Name == "Hidden" ? "hidden" : "visible")}'/>"
        );
        var links = string.Concat(sheets.Select(static (_, at) => Link($"s{at}", "worksheet", $"worksheets/{at}.xml")));
        var styles = "<xf numFmtId='0'/><xf numFmtId='22' applyNumberFormat='1'/><xf numFmtId='21' applyNumberFormat='1'/>";
        return Zip(
            path,
            [
                ("_rels/.rels", Links(Link("book", "officeDocument", "xl/workbook.xml"))),
                ("xl/workbook.xml", $"<workbook {Main} xmlns:r='{Relations}'><sheets>{string.Concat(names)}</sheets></workbook>"),
                ("xl/_rels/workbook.xml.rels", Links(links + Link("styles", "styles", "styles.xml"))),
                .. sheets.Select(static (sheet, at) => ($"xl/worksheets/{at}.xml", Sheet(sheet.Rows))),
                ("xl/styles.xml", $"<styleSheet {Main}><cellXfs>{styles}</cellXfs></styleSheet>"),
            ]
        );
    }

    private static string Link(string id, string type, string target) =>
        $"<Relationship Id='{id}' Type='{Relations}/{type}' Target='{target}'/>";

    private static string Links(string links) =>
        $"<Relationships xmlns='http://schemas.openxmlformats.org/package/2006/relationships'>{links}</Relationships>";

    private static string Sheet(object?[][] rows) =>
        $"<worksheet {Main}><sheetData>{string.Concat(rows.Select(Row))}</sheetData></worksheet>";

    private static string Row(object?[] cells, int at) =>
        cells is []
            ? ""
            : $"<row r='{at + 1}'>{string.Concat(cells.Select((cell, column) => Cell(cell, $"{(char)('A' + column)}{at + 1}")))}</row>";

    private static string Cell(object? cell, string place) =>
        cell switch
        {
            null => "",
            "#DIV/0!" => $"<c r='{place}' t='e'><v>{cell}</v></c>",
            string text => $"<c r='{place}' t='inlineStr'><is><t>{SecurityElement.Escape(text)}</t></is></c>",
            DateTime time => $"<c r='{place}' s='1'><v>{time.ToOADate()}</v></c>",
            TimeSpan time => $"<c r='{place}' s='2'><v>{time.TotalDays}</v></c>",
            (string formula, double value) => $"<c r='{place}'><f>{formula}</f><v>{value}</v></c>",
            _ => $"<c r='{place}'><v>{cell}</v></c>",
        };
}
