using FlameEdge.Diagnostics;

namespace FlameEdge.Tests.Texts;

public sealed class PlainTextTests
{
    [Theory]
    [InlineData("a\e[2J\u009b\r\n\u2028", "a·[2J····")]
    [InlineData("a\u202eb\u2066c\u200f\u061c", "a·b·c··")]
    [InlineData("21 °C \u0645\u06cc\u200c\u0634 \U0001F525", "21 °C \u0645\u06cc\u200c\u0634 \U0001F525")]
    public void ControlCodesAndDirectionMarksAreReplacedAndWritingIsKept(string text, string plain) =>
        Assert.Equal(plain, PlainText.Of(text));

    [Fact]
    public void ASentenceGetsSpaces() => Assert.Equal("a b c", PlainText.Of("a\nb\u202ec", ' '));

    [Fact]
    public void AShortTextKeepsNoHalfCharacter() =>
        Assert.Equal($"{new string('a', 39)}·…", PlainText.Short($"{new string('a', 39)}\U0001F525"));
}
