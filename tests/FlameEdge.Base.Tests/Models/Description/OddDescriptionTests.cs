using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Models.Description;

public sealed class OddDescriptionTests
{
    private static readonly DataReport s_report = new()
    {
        Source = "a.csv",
        Rows = 2,
        Label = "state",
        Labels = LabelKind.Names,
        Classes = [new("good", 1), new("worn", 1)],
        Columns = [new() { Column = "heat" }],
        LeftOut = new Dictionary<string, string>(StringComparer.Ordinal) { ["note"] = "it holds text" },
        Warnings = ["a row is left out"],
    };

    [Fact]
    public void A_report_with_any_key_missing_or_odd_is_read_or_rejected() =>
        AssertReadOrRejected(DescriptionText.Write(s_report), static json => DescriptionText.ReadReport(json));

    [Fact]
    public void A_description_with_any_key_missing_or_odd_is_read_or_rejected() =>
        AssertReadOrRejected(DescriptionText.Write(DescriptionMerge.Of([new("a", s_report)]).Description), static json =>
            DescriptionText.ReadDescription(json)
        );

    [Theory]
    [InlineData(LabelKind.Numbers, "not a number")]
    [InlineData((LabelKind)9, "kind of labels is not known")]
    public void A_report_whose_classes_are_not_of_its_kind_is_rejected(LabelKind kind, string reason)
    {
        var json = DescriptionText.Write(s_report with { Labels = kind });

        Assert.Contains(reason, Assert.Throws<PayloadException>(() => DescriptionText.ReadReport(json)).Message, StringComparison.Ordinal);
    }

    private static void AssertReadOrRejected(byte[] sound, Action<byte[]> read)
    {
        read(sound);

        var errors = OddNotices
            .Of(Encoding.UTF8.GetString(sound))
            .Select(odd => Record.Exception(() => read(Encoding.UTF8.GetBytes(odd))))
            .OfType<Exception>()
            .ToList();

        Assert.All(errors, static error => Assert.IsType<PayloadException>(error));
        Assert.Contains(errors, static error => error.Message.Contains("is missing, or holds null", StringComparison.Ordinal));
    }
}
