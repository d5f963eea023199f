using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Messages;
using FlameEdge.Diagnostics;

namespace FlameEdge.Tests.Collaborative.Live;

public class WishMessageTests
{
    private static readonly ModelWish s_wish = new(new([-127, 0, 5]), 0.25);

    // Version 1, number 0x01020304, distance 0.25, three conditions.
    private const string Golden = "01040302010000803E0300810005";

    [Fact]
    public void A_request_has_the_same_bytes_in_every_version()
    {
        Assert.Equal(Golden, Convert.ToHexString(WishMessage.Write(0x01020304, s_wish)));

        var (number, wish) = WishMessage.Read(Convert.FromHexString(Golden), features: 3);
        Assert.Equal(0x01020304u, number);
        Assert.Equal(s_wish.Conditions.Means, wish.Conditions.Means);
        Assert.Equal(s_wish.Distance, wish.Distance);
    }

    [Fact]
    public void A_site_without_any_model_and_an_answer_without_one_can_be_said()
    {
        Assert.Equal(1e6, WishMessage.Read(WishMessage.Write(1, s_wish with { Distance = double.MaxValue }), 3).Wish.Distance);
        Assert.Empty(WishMessage.Read(WishMessage.Write(1, new(new([]), 0)), 3).Wish.Conditions.Means);
    }

    [Fact]
    public void What_is_cut_longer_or_of_other_features_is_refused()
    {
        var bytes = Convert.FromHexString(Golden);
        for (var length = 0; length < bytes.Length; length++)
        {
            Assert.Throws<PayloadException>(() => WishMessage.Read(bytes.AsSpan(0, length), 3));
        }

        Assert.Throws<PayloadException>(() => WishMessage.Read([.. bytes, 0], 3));
        Assert.Contains("conditions describe 3 features, but this site's rows have 4", Refusal(bytes, 4), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, 2, "version 2 is unknown")]
    [InlineData(8, 0xBF, "")] // The distance is below 0,
    [InlineData(8, 0x7F, "")] // or endless,
    [InlineData(9, 0xFF, "conditions describe 255 features")]
    [InlineData(10, 0xFF, "features")]
    public void A_changed_byte_that_makes_no_sense_is_refused(int place, byte value, string why)
    {
        var bytes = Convert.FromHexString(Golden);
        bytes[place] = value;

        Assert.Contains(why, Refusal(bytes, 3), StringComparison.Ordinal);
    }

    private static string Refusal(byte[] bytes, int features) =>
        Assert.Throws<PayloadException>(() => WishMessage.Read(bytes, features)).Message;
}
