using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Models.Loading.Csv;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data;

/// <summary>A name is the same in both Unicode forms.</summary>
public class ComposedNamesTests : TemporaryFiles
{
    private const string Height = "H\u00F6he",
        SplitHeight = "Ho\u0308he";
    private const string Pump = "\u30DD\u30F3\u30D7",
        SplitPump = "\u30DB\u309A\u30F3\u30D5\u309A";

    private readonly DatasetLoader _loader = new();

    [Fact]
    public void Devices_share_classes_and_columns()
    {
        var one = Dataset("a.csv", $"{Height},state\n1,{Pump}\n2,ok\n");
        var other = Dataset("b.csv", $"{SplitHeight},state\n3,{SplitPump}\n4,{Pump}\n");

        var description = DataDescription.Of([_loader.Survey(one), _loader.Survey(other)]);
        var rows = _loader.Load(other, description).Rows;

        Assert.Equal(["ok", Pump], description.Classes);
        Assert.Equal([Height], description.Features.Select(feature => feature.Column));
        Assert.Equal([3, 4], rows.Features.ToArray());
        Assert.Equal([1, 1], rows.Labels.ToArray());
    }

    [Theory]
    [InlineData(Height, Pump, SplitHeight, SplitPump)]
    [InlineData(SplitHeight, SplitPump, Height, Pump)]
    public void Names_of_the_job_match_those_of_the_file(string column, string text, string jobsColumn, string jobsText)
    {
        var dataset = Dataset("a.csv", $"{column},kind,state\n1,{text},{text}\n2,fan,ok\n3,{text},ok\n");
        var source = dataset.Source! with
        {
            Features = [new() { Column = jobsColumn }],
            ClassNames = [jobsText, "ok"],
            Rows = new() { Where = new Dictionary<string, string> { ["kind"] = jobsText } },
        };

        var rows = _loader.Load(dataset with { Source = source });

        Assert.Equal([1, 3], rows.Features.ToArray());
        Assert.Equal([0, 1], rows.Labels.ToArray());
    }

    [Fact]
    public void Two_columns_of_one_file_stay_two() =>
        Assert.Equal([1, 2], _loader.Load(Dataset("a.csv", $"{Height},{SplitHeight},state\n1,2,ok\n")).Features.ToArray());

    [Theory]
    [InlineData(Height, Pump, SplitHeight, SplitPump)]
    [InlineData(SplitHeight, SplitPump, Height, Pump)]
    public void A_model_finds_its_names_in_the_other_form(string column, string text, string filesColumn, string filesText)
    {
        var model = new DataDescription
        {
            Label = "state",
            Labels = LabelKind.Names,
            Classes = ["ok", text],
            Features =
            [
                new() { Column = column },
                new()
                {
                    Column = "kind",
                    Kind = "category",
                    Values = ["fan", text],
                },
            ],
        };

        var file = MeasuredFile.Read(Write("new.csv", $"{filesColumn},kind,state\n7,{filesText},{filesText}\n"), model);

        Assert.Equal([7], file.Rows(0, 1).Numbers);
        Assert.Equal(text, file.Rows(0, 1).Texts[0][0], StringComparer.Ordinal);
        Assert.Equal(1, file.LabelOf(0));
        Assert.Equal(filesColumn, file.Columns[0], StringComparer.Ordinal);
    }

    private DatasetSpec Dataset(string name, string text) =>
        new()
        {
            Id = new("rows"),
            Source = new()
            {
                Format = "csv",
                Paths = [Write(name, text)],
                Label = "state",
            },
        };
}
