using FlameEdge.Diagnostics;

namespace FlameEdge.Tests.Texts;

public sealed class PlainWriterTests
{
    [Theory]
    [InlineData("a\rb\bc\u007f", "a·b·c·")]
    [InlineData("a\tb\r\nc\n", "a\tb\r\nc\n")]
    [InlineData("21 °C \u0645\u06cc\u200c\u0634 \U0001F525", "21 °C \u0645\u06cc\u200c\u0634 \U0001F525")]
    public async Task Each_way_to_write_keeps_text_and_replaces_commands(string text, string shown)
    {
        await using var inner = new StringWriter { NewLine = "|" };
        await using var writer = new PlainWriter(inner);

        WriteEachWay(writer, text);
        await writer.WriteLineAsync(text);

        Assert.Equal($"{shown}{shown}{shown}|{shown}|", inner.ToString());
    }

    private static void WriteEachWay(TextWriter writer, string text)
    {
        writer.Write(text);
        writer.Write(text.AsSpan());
        writer.WriteLine((object)text);
    }
}
