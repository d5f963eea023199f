using System.Text;
using CsCheck;
using FlameEdge.Data.Csv;
using FlameEdge.Files;
using FlameEdge.Models.Loading;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data.Csv;

/// <summary>A table is UTF-8 unless a byte-order mark or the dataset names another encoding. Nothing is guessed.</summary>
public class EncodingTests : TemporaryFiles
{
    // The bytes are from the tables of the code pages.
    [Theory]
    [InlineData("windows-1252", "6CE47566742080", "läuft €")]
    [InlineData("1252", "6CE47566742080", "läuft €")]
    [InlineData("Windows-1251", "EDEEF0ECE0", "норма")]
    [InlineData("koi8-r", "CECFD2CDC1", "норма")]
    [InlineData("ibm850", "6C84756674", "läuft")]
    [InlineData("iso-8859-1", "6CE4756674", "läuft")]
    [InlineData("shift_jis", "90B38FED", "正常")]
    [InlineData("gb18030", "D5FDB3A3", "正常")]
    public void A_code_page_is_read_only_if_it_is_named(string encoding, string bytes, string name)
    {
        byte[] file = [.. "a,state\n1,a\n2,"u8, .. Convert.FromHexString(bytes), .. "\n"u8];

        Assert.Equal(["a", name], ClassesOf(Source(file, encoding)));
        Assert.Matches("CSV UTF-8.*--encoding.*data.csv=windows-1252.*csv.encoding", Refused(Source(file, null)));
    }

    [Theory]
    [InlineData(0, "", "")]
    [InlineData(0, "EFBBBF", "\n")]
    [InlineData(200_000, "", "\n")]
    [InlineData(200_000, "", "")]
    public void One_wrong_byte_is_refused_wherever_it_is(int rows, string mark, string end)
    {
        var text = $"a,state\n{string.Concat(Enumerable.Repeat("1,ok\n", rows))}2,café{end}";

        Assert.Contains(
            "data.csv: the text is not UTF-8",
            Refused(Source([.. Convert.FromHexString(mark), .. Encoding.Latin1.GetBytes(text)], null)),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("utf-8", true, "windows-1251")]
    [InlineData("utf-16", true, "windows-1251")]
    [InlineData("utf-16BE", true, "windows-1251")]
    [InlineData("utf-16", false, "utf-16")]
    public void A_byte_order_mark_counts_before_the_name(string written, bool hasMark, string named)
    {
        var encoding = Encoding.GetEncoding(written);
        byte[] file = [.. hasMark ? encoding.GetPreamble() : [], .. encoding.GetBytes("a,state\n1,a\n2,норма\n")];

        Assert.Equal(["a", "норма"], ClassesOf(Source(file, named)));
    }

    [Theory]
    [InlineData("a.csv=1251", "plant/a.csv", "1251")]
    [InlineData("a.csv=1251", "plant/data.csv", null)]
    [InlineData("a.csv=1251, 1252", "plant/a.csv", "1251")]
    [InlineData("a.csv=1251, 1252", "plant/b.csv", "1252")]
    [InlineData("*=1251,./plant/a?b.csv=1252", "north/plant/a,b.csv", "1252")]
    [InlineData(@"old\*=1251", "old/a.csv", "1251")]
    [InlineData("old/*=1251", "old/new/a.csv", null)]
    [InlineData("site=1/a.csv=1251", "site=1/a.csv", "1251")]
    public void A_file_has_the_encoding_of_the_last_entry_that_names_it(string value, string path, string? name) =>
        Assert.Equal((true, name), (FileEncodings.AreValid(value), FileEncodings.NameFor(value, path)));

    [Fact]
    public void Merged_values_give_each_file_the_preferred_name_for_it()
    {
        var value = Gen.OneOf("1250", "1251", "a=1252", "a=1253", "b=1254").Array[1, 3].Select(static all => string.Join(',', all));
        Gen.Select(value, value, Gen.OneOf("a", "b", "c"))
            .Seeded()
            .Sample(
                static (other, preferred, file) =>
                {
                    var merged = FileEncodings.Merge(other, preferred);
                    Assert.Equal(FileEncodings.NameFor($"{other},{preferred}", file), FileEncodings.NameFor(merged, file));
                    Assert.Equal(merged, FileEncodings.Merge(other, merged));
                },
                threads: 1
            );
    }

    [Fact]
    public void The_listed_option_reads_files_of_any_name() =>
        Gen.String[Gen.Char["ab ,=$!'ü"], 1, 6]
            .Seeded()
            .Sample(
                name =>
                {
                    var source = Source([.. "a,state\n1,a\n2,é\n"u8], null);
                    source = source with { Paths = [.. source.Paths, Write($"x{name}.csv", Encoding.Latin1.GetBytes("a,state\n3,é\n"))] };

                    var message = EncodingRefusal.OfAll(source.Paths.Select(path => (source, path)), inner: null)?.Message ?? "";
                    var value = message.Split("--encoding")[1].Split(" (the same")[0][1..].Trim('"');

                    Assert.Equal(["a", "é"], ClassesOf(source with { Csv = new() { Encoding = value } }));
                },
                iter: 50,
                threads: 1
            );

    [Fact]
    public void An_unknown_name_is_refused() =>
        Assert.Contains("there is no encoding 'ansi'", Refused(Source([.. "a,state\n1,a\n"u8], "ansi")), StringComparison.Ordinal);

    private static IEnumerable<string> ClassesOf(SourceSpec source) =>
        new DatasetLoader().Survey(ReferenceSpecs.Dataset(source)).Classes.Select(found => found.Name);

    private SourceSpec Source(byte[] bytes, string? encoding) =>
        new()
        {
            Format = "csv",
            Paths = [Write("data.csv", bytes)],
            Label = "state",
            Csv = new() { Encoding = encoding },
        };
}
