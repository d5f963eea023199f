using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;

namespace FlameEdge.Tests.Federated;

/// <summary>How a middle aggregator learns the layout of updates.</summary>
public sealed class UpdateFormTests
{
    private static readonly ParameterLayout s_model = ParameterLayout.Of([("w", [10], ParameterKind.Trainable)]);
    private static readonly ParameterLayout s_sums = ParameterLayout.Of([("sums", [700], ParameterKind.Buffer)]);

    [Fact]
    public void The_head_of_a_model_has_no_form_if_updates_are_its_changes() =>
        Assert.DoesNotContain("update", Encoding.UTF8.GetString(HeadFor(s_model)), StringComparison.Ordinal);

    [Fact]
    public void Another_layout_arrives_with_its_length_and_signature()
    {
        var layout = FederatedJson.Read(HeadFor(s_sums), FederatedJson.Default.ModelHead).Update?.LayoutFor(s_model);

        Assert.Equal((700, s_sums.Signature), (layout?.Length, layout?.Signature));
    }

    [Theory]
    [InlineData(0, 'a', 64)]
    [InlineData(int.MaxValue, 'a', 64)]
    [InlineData(700, 'a', 3)]
    [InlineData(700, 'z', 64)]
    public void An_impossible_form_is_refused_before_anything_is_allocated(int length, char letter, int letters) =>
        Assert.Throws<PayloadException>(() => new UpdateForm(length, new string(letter, letters)).LayoutFor(s_model));

    private static byte[] HeadFor(ParameterLayout update)
    {
        var terms = new RoundTerms("run", 1, "base", SumStep.For(1, 1)) { Update = UpdateForm.Of(update, s_model) };
        return FederatedJson.Write(terms.Head(TimeSpan.Zero, null), FederatedJson.Default.ModelHead);
    }
}
