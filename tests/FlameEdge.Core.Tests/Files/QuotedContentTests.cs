using System.Text;
using System.Text.Json;
using CsCheck;
using FlameEdge.Collaborative.Stored;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Testing;
using FlameEdge.Tests.Data;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Files;

/// <summary>What other machines read of a file that is no good: the same text, whatever secret stands in the file.</summary>
[Trait("group", "all")]
public class QuotedContentTests : TemporaryFiles
{
    // Two words of one length that share no letter with the names below: files with one or the other have the same faults.
    private const string Secret = "QZJVGT",
        Other = "YPUFRH";

    private static readonly string[] s_pieces =
    [
        Secret,
        Secret,
        "x",
        "label",
        "wind",
        "N",
        "1",
        "2.5",
        "-7",
        "3,5",
        "1e400",
        ",",
        ",",
        ",",
        ";",
        "\"",
        "\n",
        "\n",
        "\r\n",
        " ",
        "#",
        "x,wind,label\n",
        "1,N,0\n2,S,1\n",
        "\u00e9",
    ];

    private static readonly SourceSpec[] s_jobs =
    [
        new() { Format = "csv", Label = "label" },
        new()
        {
            Format = "csv",
            Label = "label",
            Classes = 2,
            Features = [new() { Column = "x" }, new() { Column = "wind", Kind = "compass" }],
        },
        new()
        {
            Format = "csv",
            Label = "x",
            Bands = [0, 2],
            Features = [new() { Column = "label", Kind = "category" }],
            Rows = new() { Where = new Dictionary<string, string> { ["wind"] = "N" } },
        },
        new()
        {
            Format = "csv",
            Label = "label",
            Require = ["x"],
            Rows = new() { First = 1 },
            Csv = new() { Header = 2 },
        },
    ];

    [Fact]
    public void Texts_for_others_do_not_depend_on_what_a_csv_file_holds() =>
        Gen.Select(Gen.Int[0, s_pieces.Length - 1].Select(piece => s_pieces[piece]).Array[0, 40], Gen.Int[0, s_jobs.Length - 1], Gen.Bool)
            .Seeded()
            .Sample(
                (pieces, job, isPacked) =>
                {
                    var text = string.Concat(pieces);
                    string[] secret = Told(text, s_jobs[job], isPacked),
                        other = Told(text.Replace(Secret, Other, StringComparison.Ordinal), s_jobs[job], isPacked);

                    Assert.Equal(secret, other);
                },
                iter: 1500,
                threads: 1
            );

    [Fact]
    public void Texts_for_others_do_not_depend_on_what_an_idx_file_or_a_stream_holds() =>
        Gen.Select(
                Gen.OneOf(
                    Gen.Const(Encoding.ASCII.GetBytes(Secret)),
                    Gen.Byte.Array[0, 8],
                    Gen.Const<byte[]>([0, 0, 8, 1, 0, 0, 0, 6])
                ).Array[0, 6],
                Gen.Bool
            )
            .Seeded()
            .Sample(
                (pieces, isPacked) =>
                {
                    byte[] bytes = [.. pieces.SelectMany(piece => piece)];
                    var secret = Save(bytes, isPacked);
                    var other = Save(
                        Encoding.Latin1.GetBytes(Encoding.Latin1.GetString(bytes).Replace(Secret, Other, StringComparison.Ordinal)),
                        isPacked
                    );
                    var images = Write("images.idx", Idx([1, 2, 3, 4, 5, 6], 6, 1));

                    Assert.Equal(Told(secret, path => Load(Labels(images, path))), Told(other, path => Load(Labels(images, path))));
                    Assert.Equal(Told(secret, path => StreamFiles.Workload(path)), Told(other, path => StreamFiles.Workload(path)));
                },
                iter: 500,
                threads: 1
            );

    [Theory]
    [InlineData("TOP-SECRET,x\n1,2\n", "there is no column 'label'; the log of the gateway lists the file's columns")]
    [InlineData(
        "x,label\nQZJVGT,1\n2,QZJVGT\nQZJVGT,0\n",
        ":2: column 'x': '…' is not a finite number, and neither are 2 of 3 cells; name another column, or add such texts to 'csv.missing'"
    )]
    public void The_place_the_jobs_own_names_and_the_remedy_remain(string text, string told)
    {
        var path = Write("rows.csv", text);

        var error = Assert.Throws<DatasetException>(() =>
            Load(
                new SourceSpec
                {
                    Format = "csv",
                    Paths = [path],
                    Label = "label",
                    Features = [new() { Column = "x" }],
                }
            )
        );

        Assert.EndsWith(told, error.ForOthers, StringComparison.Ordinal);
        Assert.StartsWith(path, error.ForOthers, StringComparison.Ordinal);
        Assert.Contains(text.Split(',', '\n').First(word => word.Length > 5), error.Message, StringComparison.Ordinal);
    }

    private static SourceSpec Labels(string images, string labels) =>
        new()
        {
            Format = "idx",
            Paths = [images],
            LabelsPath = labels,
            Classes = 10,
        };

    private static string Told(string path, Action<string> read)
    {
        try
        {
            read(path);
            return "it can be read";
        }
        catch (DatasetException error)
        {
            return error.ForOthers.Replace(path, "file", StringComparison.Ordinal);
        }
    }

    // A file that can be read tells its names of columns, classes and categories in its report; a text may have the same.
    private string[] Told(string text, SourceSpec job, bool isPacked)
    {
        var path = Save(Encoding.UTF8.GetBytes(text), isPacked);
        var dataset = ReferenceSpecs.Dataset(job with { Paths = [path] });
        var loader = new DatasetLoader();
        var report = default(DataReport);
        var surveyed = Told(path, _ => report = loader.Survey(dataset));
        List<string> told = [surveyed, .. report?.WarningsForOthers ?? []];
        told.Add(Told(path, _ => loader.LoadReleased(dataset)));
        told.Add(
            Told(path, _ =>
                told.AddRange(
                    loader
                        .Load(dataset, DescriptionMerge.Of([new("d", report ?? throw new DatasetException("it was not read"))]).Description)
                        .WarningsForOthers
                )
            )
        );
        var names = report is null ? string.Empty : JsonSerializer.Serialize(report with { Warnings = [] });
        return
        [
            .. told.Select(line => line.Replace(Path.GetFileName(path), "file", StringComparison.Ordinal))
                .Select(line =>
                    names.Contains(Secret, StringComparison.Ordinal) || names.Contains(Other, StringComparison.Ordinal)
                        ? line.Replace(Other, Secret, StringComparison.Ordinal)
                        : line
                ),
        ];
    }

    private string Save(byte[] bytes, bool isPacked) =>
        Write($"{Guid.NewGuid():N}{(isPacked ? ".gz" : string.Empty)}", isPacked ? Packed(bytes) : bytes);
}
