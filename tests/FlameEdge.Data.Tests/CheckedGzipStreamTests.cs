using System.IO.Compression;
using System.Text;
using FlameEdge.Data;
using FlameEdge.Files;

namespace FlameEdge.Tests.Data;

public class CheckedGzipStreamTests
{
    private static readonly string s_text = string.Join('\n', Enumerable.Range(0, 9000).Select(row => $"{row},{row * 7 % 13}"));

    [Fact]
    public void Several_members_are_read_one_after_the_other() =>
        Assert.Equal(s_text + "\n1,2\n" + s_text, Unpack([.. Pack(s_text), .. Pack(""), .. Pack("\n1,2\n"), .. Pack(s_text)]));

    [Fact]
    public void A_file_that_ends_or_differs_anywhere_but_between_members_is_refused()
    {
        byte[] first = Pack("1,2\n3,4\n"),
            whole = [.. first, .. Pack("5,6\n")];
        for (var length = 0; length < whole.Length; length++)
        {
            if (length != first.Length)
            {
                Assert.Throws<InvalidDataException>(() => Unpack(whole[..length]));
            }
        }

        Assert.Throws<InvalidDataException>(() => Unpack([.. whole, 0, 0]));
    }

    private static byte[] Pack(string text)
    {
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Optimal, leaveOpen: true))
        {
            gzip.Write(Encoding.UTF8.GetBytes(text));
        }

        return packed.ToArray();
    }

    private static string Unpack(byte[] file)
    {
        using var unpacked = new StreamReader(new CheckedGzipStream(new MemoryStream(file)));
        return unpacked.ReadToEnd();
    }
}
