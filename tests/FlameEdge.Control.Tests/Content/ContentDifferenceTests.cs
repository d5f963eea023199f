using System.Buffers;
using System.Text;
using CsCheck;
using FlameEdge.Control.Content;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Control.Content;

public class ContentDifferenceTests
{
    private static readonly byte[][] s_marks = ["<a>"u8.ToArray(), "<b>"u8.ToArray()];

    // Few letters, so that stretches and marks repeat.
    private static readonly Gen<byte[]> s_text = Gen.Int[0, 4]
        .Select(part => new[] { "x", "y", "<a>", "<b>", "xyxyxyxy" }[part])
        .Array[0, 30]
        .Select(parts => Encoding.ASCII.GetBytes(string.Concat(parts)));

    [Fact]
    public void A_difference_gives_the_content_again() =>
        Gen.Select(s_text, s_text, s_text, s_text)
            .Seeded()
            .Sample(
                (start, common, known, content) =>
                {
                    byte[] before = [.. start, .. common, .. known];
                    byte[] after = [.. common, .. content];
                    return ContentDifference.Make(before, after, default, s_marks) is not { } difference
                        || ContentDifference.Apply(new(before), difference) is { } again && again.ToArray().SequenceEqual(after);
                }
            );

    [Fact]
    public void A_stretch_that_both_have_may_be_left_out_of_both() =>
        Gen.Select(s_text, s_text, s_text, s_text, s_text)
            .Seeded()
            .Sample(
                (start, head, shared, known, content) =>
                {
                    byte[] before = [.. start, .. s_marks[0], .. shared, .. known];
                    byte[] after = [.. head, .. s_marks[0], .. shared, .. content];
                    var stretch = new SharedStretch(start.Length + s_marks[0].Length, head.Length + s_marks[0].Length, shared.Length);
                    var difference = ContentDifference.Make(
                        [.. start, .. s_marks[0], .. known],
                        [.. head, .. s_marks[0], .. content],
                        stretch,
                        s_marks
                    );
                    return difference is null
                        || (ContentDifference.Apply(new(before), difference) is { } again && again.ToArray().SequenceEqual(after));
                }
            );

    [Fact]
    public void Any_other_bytes_make_no_fault_and_nothing_without_bounds() =>
        Gen.Select(
                s_text,
                Gen.OneOf(
                    Gen.Byte.Array[0, 60],
                    Gen.Int[-2, 9].Array[0, 15].Select(numbers => numbers.SelectMany(BitConverter.GetBytes).Prepend((byte)0).ToArray())
                )
            )
            .Seeded()
            .Sample(
                (known, difference) =>
                    ContentDifference.Apply(new(known), difference) is not { } content
                    || content.Length <= known.Length + Math.Max(difference.Length, 1 << 20)
            );

    [Fact]
    public void What_has_grown_in_the_middle_costs_what_was_added()
    {
        var rounds = string.Concat(Enumerable.Range(0, 500).Select(round => $"round {round} "));
        var known = Encoding.ASCII.GetBytes($"at 500 <a>{rounds}<b>{new string('d', 2000)}");
        var content = Encoding.ASCII.GetBytes($"at 501, later <a>{rounds}round 500 <b>{new string('d', 2000)} and a model");

        Assert.InRange(ContentDifference.Make(known, content, default, s_marks)!.Length, 1, 100);
        Assert.Null(ContentDifference.Make("abc"u8, new byte[5000], default, s_marks));
    }
}
