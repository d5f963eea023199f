using System.Text;
using System.Text.Json;
using CsCheck;
using FlameEdge.Mqtt.Signing;
using FlameEdge.Testing;

namespace FlameEdge.Mqtt.Tests.Security;

/// <summary>The form of signed notices, byte by byte, and what is no such form.</summary>
public class SignedTextTests
{
    private static readonly SignedMember s_signature = new(SignedText.Protected, new(1766100000000, ["AAAA"]), "c2ln");

    [Theory]
    [InlineData(
        """{"a":1}""",
        """{"a":1,"signed":{"protected":"eyJhbGciOiJFUzI1NiJ9","header":{"number":1766100000000,"x5c":["AAAA"]},"signature":"c2ln"}}"""
    )]
    [InlineData(
        "{}",
        """{"signed":{"protected":"eyJhbGciOiJFUzI1NiJ9","header":{"number":1766100000000,"x5c":["AAAA"]},"signature":"c2ln"}}"""
    )]
    [InlineData(
        "{ \"a\": [1, 2]\n}\n",
        "{ \"a\": [1, 2],\"signed\":{\"protected\":\"eyJhbGciOiJFUzI1NiJ9\",\"header\":{\"number\":1766100000000,\"x5c\":[\"AAAA\"]},\"signature\":\"c2ln\"}}"
    )]
    public void The_signature_is_the_last_member(string text, string message)
    {
        var body = SignedText.Body(Encoding.UTF8.GetBytes(text))!;

        Assert.Equal(message, Encoding.UTF8.GetString(SignedText.Join(body, s_signature)));
        Assert.Equal(body, SignedText.Split(Encoding.UTF8.GetBytes(message))!.Value.Body);
    }

    [Fact]
    public void What_is_signed_is_the_payload_of_a_JWS_with_topic_number_and_text() =>
        Assert.Equal("eyJhbGciOiJFUzI1NiJ9.ZmxlZXQvYS90YXNrCjcKe30", Encoding.ASCII.GetString(SignedText.Input("fleet/a/task", 7, "{}"u8)));

    [Theory]
    [InlineData("[]")]
    [InlineData("7")]
    [InlineData("{")]
    [InlineData("{}}")]
    [InlineData("{\"a\":1}{\"b\":2}")]
    [InlineData("")]
    public void What_is_no_object_is_not_signed(string text) => Assert.Null(SignedText.Body(Encoding.UTF8.GetBytes(text)));

    [Theory]
    [InlineData("""{"signed":{},"a":1}""")]
    [InlineData("""{"a":{"signed":{}}}""")]
    [InlineData("""{"a":1}""")]
    [InlineData("""{"a":1,"signed":{}""")]
    [InlineData("not JSON")]
    [InlineData("""{"\ud800":1}""")]
    public void Only_the_last_member_is_a_signature(string text) => Assert.Null(SignedText.Split(Encoding.UTF8.GetBytes(text)));

    [Theory]
    [InlineData("""{"a":1,"signed":7}""")]
    [InlineData("""{"a":1,"signed":{"protected":"x"}}""")]
    [InlineData("""{"a":1,"signed":{"protected":"x","header":{"number":1,"x5c":null},"signature":"y"}}""")]
    public void A_signature_that_is_none_is_taken_off_and_counts_as_unreadable(string text)
    {
        var (body, signature) = SignedText.Split(Encoding.UTF8.GetBytes(text))!.Value;
        Assert.Equal("""{"a":1}""", Encoding.UTF8.GetString(body));
        Assert.Null(signature);
    }

    [Fact]
    public void A_signature_with_null_for_its_certificate_has_another_form() =>
        Assert.Contains(
            "must be ES256",
            NoticeSigner.Fault("fleet/a/task", [], s_signature with { Header = new(1, [null!]) }, [], TimeProvider.System, out _),
            StringComparison.Ordinal
        );

    [Fact]
    public void Any_object_comes_back_as_it_was_signed()
    {
        var values = Gen.OneOf(
            Gen.String.Select(text => JsonSerializer.Serialize(text)),
            Gen.Double.Where(double.IsFinite).Select(number => JsonSerializer.Serialize(number)),
            Gen.Const("{\"signed\":[null]}"),
            Gen.Const("[]")
        );
        var objects = Gen.Select(Gen.String[0, 5], values, Gen.OneOf(Gen.Const(""), Gen.Const(" "), Gen.Const("\n\t")))
            .Array[0, 6]
            .Select(members =>
                $"{{{string.Join(",", members.Select(member => $"{member.Item3}{JsonSerializer.Serialize(member.Item1)}:{member.Item2}{member.Item3}"))}}}"
            );
        objects
            .Seeded()
            .Sample(
                text =>
                {
                    var body = SignedText.Body(Encoding.UTF8.GetBytes(text))!;
                    var (back, signature) = SignedText.Split(SignedText.Join(body, s_signature))!.Value;
                    return back.AsSpan().SequenceEqual(body) && signature?.Signature == s_signature.Signature;
                },
                iter: 500
            );
    }

    [Fact]
    public void Any_bytes_are_read_without_a_fault() =>
        Gen.Byte.Array[0, 60].Seeded().Sample(bytes => SignedText.Split(bytes) is null || bytes.Length > 0, iter: 2000);
}
