using System.Globalization;
using System.Text;
using FlameEdge.Agent.Running;
using FlameEdge.Cli.Output;
using FlameEdge.Predicting;

namespace FlameEdge.Cli.Predicting;

/// <summary>
/// Writes predicted rows as CSV: the file's own columns, then class and confidence, or the measured values. Separator and decimal mark are
/// those of the file, so that the same program opens both.
/// </summary>
internal static class PredictedCsv
{
    // The console makes a system call for each write.
    private const int BlockChars = 32 << 10;

    public static void Write(TextWriter output, FilePrediction prediction)
    {
        var file = prediction.File;
        var block = new StringBuilder();
        WriteLine([.. file.Columns, .. prediction.Added]);
        foreach (var row in prediction.Rows())
        {
            WriteLine([.. row.Cells, .. Added(row), .. prediction.HasFileClass ? [row.FileClass ?? ""] : Array.Empty<string>()]);
        }

        output.Write(block.ToString());

        IEnumerable<string> Added(PredictedRow row) =>
            row.Values.Count == 0
                ? [row.Prediction.Class, row.Prediction.Index < 0 ? "" : Marked(Figures.Score(row.Prediction.Confidence))]
                : row
                    .Values.Select(Number)
                    .Concat(
                        prediction.HasLimit
                            ?
                            [
                                row.IsUnusual switch
                                {
                                    true => "yes",
                                    false => "no",
                                    null => "",
                                },
                            ]
                            : []
                    );

        string Number(float value) =>
            float.IsNaN(value) ? "" : Marked(PredictedValue.Rounded(value).ToString(CultureInfo.InvariantCulture));

        string Marked(string number) => number.Replace('.', file.DecimalMark);

        // The line ending is the same on every system, so that the same rows give the same file.
        void WriteLine(ReadOnlySpan<string> cells)
        {
            foreach (var cell in cells)
            {
                block.Append(CsvCell.Of(cell, file.Separator)).Append(file.Separator);
            }

            block[^1] = '\n';
            if (block.Length >= BlockChars)
            {
                output.Write(block.ToString());
                block.Clear();
            }
        }
    }
}
