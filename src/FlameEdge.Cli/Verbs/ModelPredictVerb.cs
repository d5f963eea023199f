using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Agent.Running;
using FlameEdge.Agent.Verbs;
using FlameEdge.Cli.Maps;
using FlameEdge.Cli.Output;
using FlameEdge.Cli.Predicting;
using FlameEdge.Cli.Replaying;
using FlameEdge.Data.Csv.Times;
using FlameEdge.Data.Loading;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Playing.Reading;
using FlameEdge.Live.Playing.Reading.Exports;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Predicting;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Verbs;

/// <summary>
/// <c>model predict</c>: predicts a class or a measured value for each row of a file. Also prints scores if the file has labels.
/// </summary>
internal static class ModelPredictVerb
{
    public static Command Create(TimeProvider time)
    {
        var verb = new Command(
            "predict",
            "Write the rows of a CSV or JSON file together with the class or the value that the model predicts for each."
        );
        var model = new Argument<string>("MODEL") { Description = "the predictor.onnx among the results of a run" };
        var rows = new Argument<string>("ROWS")
        {
            Description =
                "a CSV or JSON file with the columns that the model learned from, in any order; "
                + "or an npz file, a picture, a WAV file, or a folder",
        };
        var format = new Option<string>("--format") { Description = "format of the output", DefaultValueFactory = _ => "csv" };
        var like = Named(
            "--like",
            "FILE",
            "for a model that learned with 'standardize: local': a file of the same machine that gives mean and deviation; by default ROWS"
        );
        var mark = Named("--decimal", "MARK", "decimal mark of the files, if their numbers can be read in two ways");
        var times = Named(
            "--time-format",
            "FORMAT",
            "the form of the times in an export with a row for each tag, such as 'dd/MM/yyyy HH:mm'"
        );
        var zone = Named(
            "--time-zone",
            "ZONE",
            "for a forecast: the zone of its training files, to which times with an offset are converted"
        );
        var maps = Named("--maps", "FOLDER", "for a model of good parts: a new folder for each picture with its unusual places marked");
        var encoding = EncodingOption.Create();
        var thresholds = ThresholdOption.Create();
        format.AcceptOnlyFromAmong("csv", "json");
        mark.AcceptOnlyFromAmong(".", ",");
        verb.Add(model);
        verb.Add(rows);
        Array.ForEach<Option>([format, like, mark, encoding, times, zone, maps, thresholds], verb.Add);
        verb.SetAction(parsed =>
        {
            using var predictor = Predictor.Open(parsed.GetValue(model)!); // The argument is required.
            var limits = ThresholdOption.Read(parsed.GetValue(thresholds), predictor);
            var drawn = parsed.GetValue(maps) is { } folder ? new PredictedMaps(predictor, folder) : null;
            var given = new CsvSpec
            {
                DecimalMark = parsed.GetValue(mark)?[0],
                Encoding = parsed.GetValue(encoding),
                Zone = parsed.GetValue(zone) is { } name ? ReplayArguments.ZoneOf(name) : null,
            };
            using var tables = new TemporaryTables(ExportUse.Learning);
            var options = OptionsOf(predictor.Description, given, parsed.GetValue(times));
            string TableOf(string path) =>
                MeasuredSamples.AreIn(path) ? path : PlainTable(tables, path, options, predictor.Description.Csv);
            var output = parsed.InvocationConfiguration.Output;
            var error = parsed.InvocationConfiguration.Error;
            var named = parsed.GetRequiredValue(rows);
            FilePrediction prediction;
            using (new WorkProgress(error, time))
            {
                prediction = new(predictor, MeasuredSamples.Read(TableOf(named), predictor.Description, given), limits);
                prediction.Standardize(parsed.GetValue(like) is { } other ? TableOf(other) : null, given);
            }

            drawn?.Follow(prediction);
            WriteLines(error, tables.Notes.Concat(prediction.File.Warnings).Append(prediction.FewRows).OfType<string>());

            // In a file or a pipe the cells are data, and keep all their characters.
            Action<TextWriter, FilePrediction> write = parsed.GetValue(format) == "json" ? PredictedJson.Write : PredictedCsv.Write;
            write(Terminal.Is(output) ? output : PlainWriter.Unwrapped(output), prediction);
            WriteTotals(error, prediction);
            WriteLines(error, drawn?.Lines ?? []);
            return ExitCode.Ok;
        });
        return verb;
    }

    private static Option<string?> Named(string name, string value, string description) =>
        new(name) { Description = description, HelpName = value };

    private static void WriteTotals(TextWriter error, FilePrediction prediction)
    {
        WriteLines(error, prediction.CellWarnings);
        WriteLines(error, new[] { prediction.Gaps, prediction.WithoutHistory, prediction.Unusual, prediction.NotTested }.OfType<string>());
        if (prediction.Matrix is { } matrix)
        {
            ClassTable.Write(error, matrix);
        }

        if (prediction.FileMatrix is { } files)
        {
            var accuracy = Figures.Score((double)files.Right / files.Rows);
            error.WriteLine($"accuracy {accuracy} on {files.Rows} {(files.Rows == 1 ? "file" : "files")}, by the column fileClass");
        }

        NumberTable.Write(error, prediction.Numbers);
        WriteLines(error, (prediction.Doubts ?? []).Select(static doubt => $"warning: {doubt}"));
    }

    // An export may need the form that the model's job states.
    private static string PlainTable(TemporaryTables tables, string path, RecordingOptions options, DescribedCsv? stated)
    {
        if (stated is not null && ExportRecords.Find(path, options.Csv, CancellationToken.None) is null)
        {
            options = options with { Csv = options.Csv with { Separator = stated.Separator, Header = stated.Header } };
        }

        return tables.Of(path, options, CancellationToken.None).Path;
    }

    // A model that has learned from the export's own columns gets the file as it is.
    private static RecordingOptions OptionsOf(DataDescription model, CsvSpec given, string? timeFormat) =>
        new([])
        {
            Fields =
            [
                .. model.Features.Where(static one => !one.IsCalendar).Select(static one => one.Column),
                .. model.Window?.Columns ?? [],
            ],
            Label = model.Label ?? (model.Measured is [var first, ..] ? first.Column : null),
            Csv = given with { Missing = model.Missing ?? [] },
            TimeFormat = TimeFormat.Of(timeFormat),
        };

    private static void WriteLines(TextWriter output, IEnumerable<string> lines)
    {
        foreach (var line in lines)
        {
            output.WriteLine(line);
        }
    }
}
