using FlameEdge.Models.Description;
using FlameEdge.Predicting;

namespace FlameEdge.Sdk.Tests;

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

        var row = NamedRow.Of(description, new Dictionary<string, object?>(StringComparer.Ordinal) { [ofRow] = 7, ["fluid"] = ofRow });

        Assert.Equal(7, Assert.Single(row.Numbers));
        Assert.Equal(ofModel, Assert.Single(Assert.Single(row.Texts)));
    }
}
