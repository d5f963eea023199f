using CsCheck;
using FlameEdge.JobFile.Reading;
using FlameEdge.Testing;

namespace FlameEdge.Tests.JobFile;

/// <summary>The composed form of names. The tests run with invariant globalization, as the programs do.</summary>
public class ComposedTextTests
{
    [Theory]
    [InlineData("Ku\u0308hlraum", "K\u00FChlraum")]
    [InlineData("e\u0302\u0323", "\u1EC7")] // Vietnamese, with the marks in the other order
    [InlineData("\u00EA\u0323", "\u1EC7")]
    [InlineData("\u0438\u0306", "\u0439")]
    [InlineData("\u30DB\u309A\u30F3\u30D5\u309A", "\u30DD\u30F3\u30D7")]
    [InlineData("\u1112\u1161\u11AB\u1100\u1173\u11AF", "\uD55C\uAE00")]
    [InlineData("\u2126 \u212B", "\u03A9 \u00C5")] // the signs for ohm and angstrom
    [InlineData("\u0958", "\u0915\u093C")] // excluded from composition
    [InlineData("a\u0305\u0301", "a\u0305\u0301")] // the first mark blocks the second
    [InlineData("a\u0316\u0301", "\u00E1\u0316")]
    [InlineData("\U00011099\U000110BA", "\U0001109A")]
    [InlineData("\u0301e", "\u0301e")]
    public void A_text_is_composed(string text, string composed) => Assert.Equal(composed, ComposedText.Of(text), StringComparer.Ordinal);

    [Theory]
    [InlineData("")]
    [InlineData("press-1")]
    [InlineData("m\u00B2 \u00B5g \uFB01 \u6E29\u5EA6")]
    public void A_composed_text_is_returned_itself(string text) => Assert.Same(text, ComposedText.Of(text));

    [Fact]
    public void Half_of_a_surrogate_pair_stays() =>
        Assert.Equal("\uDC00\u00E9\uD800", ComposedText.Of("\uDC00e\u0301\uD800"), StringComparer.Ordinal);

    [Fact]
    public void Composing_any_text_twice_changes_nothing_more() =>
        Gen.OneOf(Gen.Char['a', 'u'], Gen.Char['\u0300', '\u0345'], Gen.Char['\u1100', '\u11C2'], Gen.Char)
            .Array[0, 12]
            .Select(static characters => ComposedText.Of(new string(characters)))
            .Seeded()
            .Sample(static once => ReferenceEquals(once, ComposedText.Of(once)), iter: 2000, threads: 1);
}
