using FlameEdge.Models.Description;
using FlameEdge.Predicting;

namespace FlameEdge.Tests;

public sealed class NamedRowTests
{
    [Theory]
    [InlineData("\u00D6l", "O\u0308l")]
    [InlineData("O\u0308l", "\u00D6l")]
    public void Columns_and_categories_are_found_in_any_Unicode_form(string ofModel, string ofRow)
    {
        var description = new DataDescription
        {
            Classes = ["good", "worn"],
            Features =
            [
                new() { Column = ofModel },
                new()
                {
                    Column = "fluid",
                    Kind = "category",
                    Values = ["water", ofModel],
                },
            ],
        };

        var numbers = new float[1];
        var texts = new string[1];

        new NamedRow(description).Read(
            new Dictionary<string, object?>(StringComparer.Ordinal) { [ofRow] = 7, ["fluid"] = ofRow },
            numbers,
            texts
        );

        Assert.Equal(7, numbers[0]);
        Assert.Equal(ofModel, texts[0]);
    }

    [Fact]
    public void Rows_may_spell_their_keys_differently_from_each_other()
    {
        var reader = new NamedRow(new() { Classes = ["good", "worn"], Features = [new() { Column = "level" }] });

        Assert.Equal([1, 2, 3], new[] { Read(("Level", 1)), Read(("Level", 2)), Read(("other", 0), (" LEVEL", 3)) });
        Assert.Equal(4, Read(("Level", 4)));
        Assert.Throws<ArgumentException>(() => Read(("Level", 5), ("LEVEL", 6)));

        float Read(params (string Key, object? Value)[] row)
        {
            var numbers = new float[1];
            reader.Read(row.ToDictionary(StringComparer.Ordinal), numbers, []);
            return numbers[0];
        }
    }
}
