using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models;
using FlameEdge.Models.Loading;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data;

/// <summary>Parts of files in a dataset format of the program's own.</summary>
public sealed class OwnFormatTests : IDisposable
{
    private const int Rows = 60;
    private const int Parts = 4;
    private readonly TemporaryFolder _folder = new();
    private readonly DatasetLoader _loader = new();
    private int _readings;

    public OwnFormatTests() => Write(Rows);

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("iid")]
    [InlineData("blocks")]
    [InlineData("modulo")]
    [InlineData("shards")]
    [InlineData("dirichlet")]
    public void Every_row_is_in_one_part_and_the_file_is_read_once(string kind)
    {
        var parts = Declared($$"""{ "kind": "{{kind}}", "parts": {{Parts}} }""");

        Assert.Equal(Parts, parts.Count);
        Assert.Equal(Rows, parts.Sum(part => _loader.Survey(part).Rows));
        Assert.Equal(
            Enumerable.Range(0, Rows),
            parts.SelectMany(part => _loader.Load(part).Features.ToArray()).Select(value => (int)value).Order()
        );
        Assert.Equal(1, _readings);
    }

    [Fact]
    public void A_file_that_changes_is_read_again()
    {
        var part = Declared("""{ "kind": "blocks", "parts": 2 }""")[0];
        Assert.Equal(Rows / 2, _loader.Load(part).Count);

        Write(Rows * 2);

        Assert.Equal(Rows, _loader.Load(part).Count);
    }

    [Fact]
    public void A_folder_is_read_each_time()
    {
        var part = Declared("""{ "kind": "blocks", "parts": 2 }""", path: ".")[0];
        Assert.Equal(Rows / 2, _loader.Load(part).Count);

        Write(Rows * 2);

        Assert.Equal(Rows, _loader.Load(part).Count);
    }

    [Fact]
    public void Parts_by_column_are_refused()
    {
        var part = Declared("""{ "kind": "column", "column": "site", "values": [1, 2] }""")[0];

        Assert.Contains(
            "the source has no columns, so it cannot be split by one; choose another partition",
            Assert.Throws<DatasetException>(() => _loader.Load(part)).Message,
            StringComparison.Ordinal
        );
    }

    private void Write(int rows) =>
        File.WriteAllLines(_folder["all.lines"], Enumerable.Range(0, rows).Select(row => row.ToString(CultureInfo.InvariantCulture)));

    // Each line of a file is the only feature of a row.
    private Dataset Read(SourceSpec source)
    {
        _readings++;
        var path = source.Paths[0];
        float[] values =
        [
            .. File.ReadLines(Directory.Exists(path) ? Path.Combine(path, "all.lines") : path)
                .Select(line => float.Parse(line, CultureInfo.InvariantCulture)),
        ];
        return new("lines", [1], 3, values, Array.ConvertAll(values, value => (int)value % 3));
    }

    private List<DatasetSpec> Declared(string partition, string path = "all.lines")
    {
        var found = new SpecProblems();
        var text = $$"""[{ "name": "machines", "format": "lines", "path": "{{path}}", "partition": {{partition}} }]""";
        // Not null: it is JSON.
        var list = (SpecSequence)JsonSpecReader.Read(System.Text.Encoding.UTF8.GetBytes(text), "agent.json", found)!;
        List<DatasetSpec> parts =
        [
            .. DatasetDeclarations.Read(list, _folder.Path, found, new KindCatalog().AddDatasetFormat("lines", Read)).Values,
        ];
        Assert.Empty(found.All);
        return parts;
    }
}
