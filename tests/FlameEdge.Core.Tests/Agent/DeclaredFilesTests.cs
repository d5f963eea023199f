using System.Text;
using FlameEdge.Agent;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Agent;

/// <summary>A job names a file by its path, which the gateway's owner has declared.</summary>
public sealed class DeclaredFilesTests : IDisposable
{
    private const string Listed = """ "label": "state", "features": ["amount", "weight"] """;
    private const string Ignoring = """ "label": "state", "ignore": ["price"] """;
    private const string North = """ "label": "state", "features": ["amount"], "rows": { "where": { "region": "north" } } """;
    private const string Banded = """ "label": { "column": "price", "bands": [1030] } """;

    private readonly TemporaryFolder _data = new();

    public DeclaredFilesTests() =>
        File.WriteAllLines(
            _data["orders.csv"],
            Enumerable
                .Range(0, 60)
                .Select(static n =>
                    $"Customer {n % 3},{1000 + (n * 7 % 60)},{7 + (n % 9)},{n % 4},{(n < 20 ? "north" : "south")},{(n % 2 == 0 ? "ok" : "late")}"
                )
                .Prepend("customer,price,amount,weight,region,state")
        );

    public void Dispose() => _data.Dispose();

    [Theory]
    [InlineData(Listed, """ "label": "customer" """, "the label 'customer'")]
    [InlineData(Listed, """ "label": "amount" """, "the label 'amount'")]
    [InlineData(Listed, """ "label": "state", "features": ["amount", "price"] """, "the column 'price'")]
    [InlineData(Listed, """ "label": "state", "features": [{ "category": "amount" }] """, "the column 'amount'")]
    [InlineData(Listed, """ "label": "state", "ignore": ["amount", "weight"] """, "other columns")]
    [InlineData(Listed, """ "label": "state", "rows": { "where": { "customer": "Customer 1" } } """, "the column 'customer'")]
    [InlineData(Listed, """ "label": "state", "rows": { "from": { "price": 1050 } } """, "the column 'price'")]
    [InlineData(Listed, """ "label": "state", "require": ["price"] """, "the column 'price'")]
    [InlineData(
        Listed,
        """ "label": "state", "partition": { "kind": "column", "column": "region", "values": ["north"] } """,
        "the column 'region'"
    )]
    [InlineData(Listed, """ "format": "own" """, "the format own")]
    [InlineData(Ignoring, """ "label": "state", "features": ["PRICE"] """, "the column 'PRICE'")]
    [InlineData(Ignoring, """ "label": "state", "features": [{ "category": "customer" }] """, "the column 'customer'")]
    [InlineData(Ignoring, """ "label": "state", "categories": ["customer"] """, "the column 'customer'")]
    [InlineData(North, """ "label": "state", "rows": { "where": { "region": "south" } } """, "other rows")]
    [InlineData(Banded, """ "label": "price" """, "other bands of the label")]
    public void A_job_that_asks_for_more_is_refused(string declared, string asked, string excess)
    {
        var refusal = Assert.Throws<TopologyException>(() => Access(declared).Resolve(Read(asked)));

        Assert.StartsWith("dataset 'orders", refusal.Message, StringComparison.Ordinal);
        Assert.Contains($"asks for {excess} of orders.csv", refusal.Message, StringComparison.Ordinal);
        Assert.Contains("'onBoard: orders'", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Listed, """ "label": "state" """, "amount weight", 60)]
    [InlineData(Listed, """ "label": "State", "features": ["WEIGHT"] """, "weight", 60)]
    [InlineData(Listed, """ "label": "state", "ignore": ["amount"], "rows": { "count": 30 } """, "weight", 30)]
    [InlineData(Listed, """ "label": "state", "csv": { "header": 5 } """, "amount weight", 60)]
    [InlineData(Ignoring, """ "label": "state" """, "amount weight", 60)]
    [InlineData(Ignoring, """ "label": "state", "features": ["weight"] """, "weight", 60)]
    [InlineData(""" "label": "state", "categories": "region" """, """ "label": "state" """, "price amount weight region", 60)]
    [InlineData(North, """ "label": "state" """, "amount", 20)]
    [InlineData(Banded, Banded, "amount weight", 60)]
    public void A_job_that_asks_for_no_more_gets_only_what_is_declared(string declared, string asked, string columns, int rows)
    {
        var report = Survey(Access(declared), Read(asked));

        Assert.Equal(columns.Split(' '), report.Columns.Select(static feature => feature.Column));
        Assert.Equal(rows, report.Rows);
    }

    [Fact]
    public void A_job_that_names_a_dataset_with_bands_learns_no_numbers()
    {
        var own = Read(Banded);
        var access = Access(AgentBench.FactsOf() with { Datasets = new Dictionary<DatasetId, DatasetSpec> { [own.Id] = own } });
        var asked = new DatasetSpec { Id = own.Id };

        Assert.Equal([1030], Survey(access, asked).Bands!);
        Assert.Throws<TopologyException>(() => access.Resolve(asked.For(PredictionKind.Number)));
    }

    [Fact]
    public void A_file_with_two_declarations_may_be_read_as_either_and_not_as_a_mix()
    {
        var access = Access(Listed, """ "label": "region", "features": ["price"] """);

        Assert.Equal("price", Assert.Single(Survey(access, Read(""" "label": "region" """)).Columns).Column);
        Assert.Throws<TopologyException>(() => access.Resolve(Read(""" "label": "region", "features": ["amount"] """)));
    }

    [Fact]
    public void Another_file_of_the_data_folder_is_read_as_the_job_says()
    {
        File.Copy(_data["orders.csv"], _data["orders.csv.old"]);

        Assert.Equal(3, Survey(Access(Listed), Read(""" "label": "customer" """, "orders.csv.old")).Classes.Count);
    }

    [Fact]
    public void A_job_may_name_the_line_of_a_header_and_not_that_of_a_row()
    {
        File.WriteAllLines(_data["export.csv"], ["site,north,shift,early,line,two", .. File.ReadAllLines(_data["orders.csv"])]);
        var access = Access(Listed);

        var report = Survey(access, Read(""" "label": "state", "csv": { "header": 2 } """, "export.csv"));
        var refusal = Assert.Throws<DatasetException>(() =>
            Survey(access, Read(""" "label": "ok", "csv": { "header": 3 } """, "export.csv"))
        );

        Assert.Equal(["price", "amount", "weight"], report.Columns.Select(static feature => feature.Column));
        Assert.Contains("export.csv:3: this line looks like a row", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_job_that_takes_the_first_row_for_a_header_gets_none_of_its_numbers()
    {
        File.WriteAllLines(_data["bare.csv"], Enumerable.Range(3, 40).Select(static row => $"{row * 7 % 11}.25,{row * 5 % 13}.75,ok"));

        var report = Survey(Access(Listed), Read(""" "label": "ok" """, "bare.csv"));

        Assert.Equal(["column1", "column2"], report.Columns.Select(static feature => feature.Column));
    }

    [Fact]
    public void A_link_or_another_spelling_of_the_path_is_the_same_file()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Other systems refuse all links.");
        File.CreateSymbolicLink(_data["latest.csv"], _data["orders.csv"]);

        Assert.All(["latest.csv", "./old/../orders.csv"], path =>
            Assert.Throws<TopologyException>(() => Access(Listed).Resolve(Read(""" "label": "customer" """, path)))
        );
    }

    [Fact]
    public void The_file_opens_neither_as_a_model_or_stream_nor_for_the_scale_of_other_columns()
    {
        var access = Access(Listed);
        var pool = Read(""" "label": "state", "features": ["price"], "standardize": "pooled" """).Standardize;
        var pooled = Assert.Single(access.Resolve(Read(Listed) with { Standardize = pool }).Standardize.Pool);

        Assert.Throws<RefusedFileException>(() => access.Folder.ReadAllBytes("orders.csv"));
        Assert.Throws<RefusedFileException>(() => pooled.Folder.ReadAllBytes("orders.csv"));
    }

    [Fact]
    public void A_declared_folder_does_not_open_through_the_folder_above_it()
    {
        Directory.CreateDirectory(_data["parts", "secret"]);
        File.WriteAllText(_data["parts", "secret", "1.png"], "picture");
        File.WriteAllText(_data["parts", "secret.png"], "picture");
        var facts = AgentBench.FactsOf() with { Declared = new([Read(""" "format": "images" """, "parts/secret")]) };

        var folder = Access(facts).Resolve(Read(""" "format": "images" """, "parts")).Source!.Folder;

        Assert.Contains("declared", folder.Refusal("parts/secret/1.png"), StringComparison.Ordinal);
        Assert.Null(folder.Refusal("parts/secret.png"));
    }

    private static DataReport Survey(DataAccess access, DatasetSpec asked) => new DatasetLoader().Survey(access.Resolve(asked));

    private DataAccess Access(params string[] declared) =>
        Access(AgentBench.FactsOf() with { Declared = new(declared.Select(keys => Read(keys))) });

    private DataAccess Access(AgentFacts facts) => new(_data.Path, () => facts, new Dictionary<string, string>());

    private DatasetSpec Read(string keys, string path = "orders.csv")
    {
        var found = new SpecProblems();
        var json = Encoding.UTF8.GetBytes($$"""[{ "name": "orders", "path": "{{path}}", {{keys}} }]""");
        var datasets = DatasetDeclarations.Read((SpecSequence)JsonSpecReader.Read(json, "job.json", found)!, _data.Path, found);
        Assert.Empty(found.All);
        return Assert.Single(datasets).Value;
    }
}
