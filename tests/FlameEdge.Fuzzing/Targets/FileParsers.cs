using System.IO.Compression;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Fuzzing.Inputs;
using FlameEdge.Fuzzing.Running;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Topology;

namespace FlameEdge.Fuzzing.Targets;

/// <summary>Data files, from their bytes to rows.</summary>
internal static class FileParsers
{
    private const string Weather = "year,wd,a,label\n2013,N,1.5,x\n2014,SSW,,y\n2015,'E',-2e3,x\n2012,W,7,y\n";

    private static readonly SourceSpec s_plain = new() { Format = "csv", Label = "label" };

    private static readonly SourceSpec s_chosen = s_plain with
    {
        Features =
        [
            new() { Column = "a" },
            new() { Column = "wd", Kind = "compass" },
            new()
            {
                Column = "year",
                Kind = "cycle",
                Period = 4,
            },
        ],
        Rows = new() { Before = [new("year", 2015)] },
    };

    private static readonly SourceSpec s_timed = s_plain with
    {
        PredictsNumbers = true,
        Time = ["at"],
        Ahead = TimeSpan.FromMinutes(1),
        Lags = [TimeSpan.FromMinutes(1)],
    };

    public static Parser[] All() =>
        [
            Of("CSV file", "Data.Csv", Tables, input => Load(s_plain, "a.csv", input)),
            Of("CSV file with chosen columns", "Data.Csv", () => [Parts.Of(Weather)], input => Load(s_chosen, "a.csv", input)),
            Of("CSV file with times", "Data.Csv.Times", Series, input => Load(s_timed, "a.csv", input)),
            Of(
                "CSV file by released rules",
                "Data.Released",
                () => [Parts.Of(Weather)],
                input => new DatasetLoader().LoadReleased(DatasetOf(s_chosen, "a.csv", input))
            ),
            Of(
                "IDX file",
                "Data.IdxFile Data.IdxRows",
                () => [Parts.Join([0, 0, 8, 2, 0, 0, 0, 2, 0, 0, 0, 1, 5, 6], [0, 0, 8, 1, 0, 0, 0, 2, 0, 1])],
                LoadImages
            ),
            Of("gzip file", "Files.CheckedGzipStream", () => [Packed(Parts.Of(Weather))], input => Load(s_chosen, "a.csv.gz", input)),
            Of(
                "rows in JSON",
                "Data.Csv.JsonRows Data.Csv.JsonObjects",
                () => [Parts.Of("[{'a':1,'b':'x'},{'b':null,'c':true}]"), Parts.Of("{'a':1}\n{'a':2}")],
                ReadJson
            ) with
            {
                Editor = JsonEditor.Apply,
            },
        ];

    public static IEnumerable<DataReport> Reports() =>
        [
            new DatasetLoader().Survey(DatasetOf(s_chosen, "a.csv", Parts.Of(Weather)) with { ReportsSums = true }),
            new DatasetLoader().Survey(DatasetOf(s_timed, "b.csv", Series().First())),
        ];

    public static IEnumerable<DataDescription> Descriptions() =>
        Reports().Select(static report => DescriptionMerge.Of([new("rows", report)]).Description);

    private static Parser Of(string name, string code, Func<IEnumerable<byte[]>> seeds, Action<byte[]> read) =>
        new(name, code, seeds, read, typeof(DatasetException)) { Share = name.StartsWith("CSV", StringComparison.Ordinal) ? 2 : 1 };

    private static IEnumerable<byte[]> Tables() =>
        [
            Parts.Of("a,b,label\n1,2.5,0\n3,NA,1\n"),
            Parts.Of("Export of press 4\n\na;on;label\r\n1,5;yes;'no fault'\r\n2,25;no;'worn'\r\n"),
            Parts.Of("a\tb\tlabel\n1\t2\tx\n3\t4\ty\n"),
        ];

    private static IEnumerable<byte[]> Series() =>
        new[] { "2026-01-01T12:0#:00+01:00", "21.05.2026 08:0#", "5/21/2026 8:0#:00 PM" }
            .Select(static form =>
                Enumerable.Range(0, 6).Select(minute => $"{form.Replace('#', (char)('0' + minute))},{minute},{minute % 4}.5\n")
            )
            .Append(Enumerable.Range(0, 6).Select(static minute => $"{1_767_268_800 + (60 * minute)},{minute},{minute % 4}.5\n"))
            .Select(static rows => Parts.Of("at,a,label\n" + string.Concat(rows)));

    private static void ReadJson(byte[] input)
    {
        using var rows = JsonRows.Read(Scratch.Write("a.json", input)).Open();
        while (rows.Read() is not null) { }
    }

    private static void LoadImages(byte[] input)
    {
        var parts = Parts.Split(input);
        Load(new() { Format = "idx", LabelsPath = Scratch.Write("labels.idx", parts[^1]) }, "images.idx", parts[0]);
    }

    private static void Load(SourceSpec source, string file, byte[] input) => new DatasetLoader().Load(DatasetOf(source, file, input));

    private static DatasetSpec DatasetOf(SourceSpec source, string file, byte[] input) =>
        new()
        {
            Id = new("rows"),
            Source = source with { Paths = [Scratch.Write(file, input)] },
            Standardize = new() { Kind = "local" },
            PredictsNumbers = source.PredictsNumbers,
        };

    private static byte[] Packed(byte[] content)
    {
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Optimal))
        {
            gzip.Write(content);
        }

        return packed.ToArray();
    }
}
