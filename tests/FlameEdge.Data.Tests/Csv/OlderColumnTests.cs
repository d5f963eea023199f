using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading.Csv;

namespace FlameEdge.Tests.Data.Csv;

/// <summary>A file for a model that learned from sensors: no column of theirs says when a row was measured.</summary>
public sealed class OlderColumnTests : TemporaryFiles
{
    private static readonly DataDescription s_description = new()
    {
        Classes = [],
        Labels = LabelKind.Measured,
        Measured =
        [
            new()
            {
                Column = "power",
                Mean = 0,
                Deviation = 1,
            },
        ],
        Ahead = 600,
        Features =
        [
            new() { Column = "power" },
            new()
            {
                Column = "power",
                Kind = "lag",
                Offset = 600,
            },
        ],
    };

    [Fact]
    public void Older_values_can_have_columns_of_their_own() =>
        Assert.Equal<float[]>(
            [5, 3, 6, 4],
            MeasuredFile.Read(Write("rows.csv", "power,power 10m before\n5,3\n6,4\n"), s_description).Rows(0, 2).Numbers
        );

    [Fact]
    public void Without_them_the_message_names_the_column() =>
        Assert.EndsWith(
            "the model needs power 10m before: add a column of this name",
            Assert.Throws<DatasetException>(() => MeasuredFile.Read(Write("rows.csv", "power\n5\n6\n"), s_description)).Message,
            StringComparison.Ordinal
        );
}
