using FlameEdge.Diagnostics;

namespace FlameEdge.Tests.Texts;

public sealed class ExcerptTests
{
    // # is a text of 100 letters, and ~ its first 59 with an ellipsis.
    [Theory]
    [InlineData("the key '#' is unknown", "the key '~' is unknown")]
    [InlineData("the job's column holds \"#\"; the file's doesn't", "the job's column holds \"~\"; the file's doesn't")]
    [InlineData("'#'s name' and ('#')", "'~' and ('~')")]
    [InlineData("between 'a' # and 'b'", "between 'a' # and 'b'")]
    [InlineData("the file '/data/#.csv' is missing", "the file '/data/#.csv' is missing")]
    [InlineData("a lone ' before #", "a lone ' before #")]
    public void Only_quotes_are_shortened(string message, string shown) => Assert.Equal(Filled(shown), Excerpt.InQuotes(Filled(message)));

    [Fact]
    public void No_character_is_cut_in_half() =>
        Assert.Equal($"{new string('a', 58)}…", Excerpt.Of($"{new string('a', 58)}\U0001F525 and more"));

    private static string Filled(string text) =>
        text.Replace("#", new string('a', 100), StringComparison.Ordinal).Replace("~", $"{new string('a', 59)}…", StringComparison.Ordinal);
}
