using System.Buffers.Text;
using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Files;

namespace FlameEdge.Mqtt.Signing;

/// <summary>A JSON message with its signature as the last member: JWS (RFC 7515) with a detached payload and ES256.</summary>
internal static class SignedText
{
    /// <summary>The only protected header there is: <c>{"alg":"ES256"}</c>.</summary>
    public const string Protected = "eyJhbGciOiJFUzI1NiJ9";

    private const string Member = "signed";

    /// <summary>Builds the signed bytes: the message's topic, number and text, as the payload of a JWS.</summary>
    /// <param name="topic">The topic without its prefix, which a bridge may change.</param>
    /// <param name="number">The signer's number.</param>
    /// <param name="body">The text without its signature.</param>
    public static byte[] Input(string topic, long number, ReadOnlySpan<byte> body)
    {
        byte[] payload = [.. Encoding.UTF8.GetBytes(string.Create(CultureInfo.InvariantCulture, $"{topic}\n{number}\n")), .. body];
        return Encoding.ASCII.GetBytes($"{Protected}.{Base64Url.EncodeToString(payload)}");
    }

    /// <summary>Returns a JSON object without trailing white space, as it is signed; null if the text is not an object.</summary>
    public static byte[]? Body(ReadOnlySpan<byte> json)
    {
        var text = json.TrimEnd(" \t\r\n"u8);
        return text is [.., (byte)'}'] && IsObject(text) ? [.. text[..^1].TrimEnd(" \t\r\n"u8), (byte)'}'] : null;
    }

    /// <summary>Puts a signature at the end of a text that <see cref="Body"/> made.</summary>
    public static byte[] Join(ReadOnlySpan<byte> body, SignedMember signature) =>
        [.. body[..^1], .. body.Length > 2 ? ","u8 : [], .. Encoding.ASCII.GetBytes(Text(signature)), (byte)'}'];

    /// <summary>Splits a message into body and signature. Returns null if its last member is not a signature.</summary>
    public static (byte[] Body, SignedMember? Signature)? Split(ReadOnlySpan<byte> message)
    {
        try
        {
            if (Find(message) is not { } at)
            {
                return null;
            }

            byte[] body = [.. message[..at.Name].TrimEnd(" \t\r\n"u8).TrimEnd((byte)',').TrimEnd(" \t\r\n"u8), (byte)'}'];
            return (body, Read(message[at.Value..at.End]));
        }
        // A key with half of a surrogate pair causes an InvalidOperationException.
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    // Written by hand, because the JSON library escapes each + of base64 as six characters, and retained messages have a size limit.
    private static string Text(SignedMember signature) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $$$"""
            "signed":{"protected":"{{{signature.Protected}}}","header":{"number":{{{signature.Header.Number}}},"x5c":["{{{signature.Header.X5c[
                0
            ]}}}"]},"signature":"{{{signature.Signature}}}"}
            """
        );

    private static SignedMember? Read(ReadOnlySpan<byte> json) => SigningJson.Default.SignedMember.TryRead(json);

    private static bool IsObject(ReadOnlySpan<byte> text)
    {
        try
        {
            var reader = new Utf8JsonReader(text);
            reader.Read();
            var isObject = reader.TokenType == JsonTokenType.StartObject;
            reader.Skip();
            return isObject && !reader.Read();
        }
        catch (JsonException)
        {
            return false;
        }
    }

    // Only the last member can be the signature. Everything before it is signed.
    private static (int Name, int Value, int End)? Find(ReadOnlySpan<byte> message)
    {
        var reader = new Utf8JsonReader(message);
        (int, int, int)? last = null;
        if (!reader.Read() || reader.TokenType != JsonTokenType.StartObject)
        {
            return null;
        }

        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var isOurs = reader.ValueTextEquals(Member);
            var name = (int)reader.TokenStartIndex;
            reader.Read();
            var value = (int)reader.TokenStartIndex;
            reader.Skip();
            last = isOurs ? (name, value, (int)reader.BytesConsumed) : null;
        }

        return reader.Read() ? null : last;
    }
}

/// <summary>The member <c>signed</c>.</summary>
internal sealed record SignedMember(string Protected, SignedHeader Header, string Signature);

/// <summary>
/// The unprotected header of a signature. It holds the signer's number, which is also signed, and the certificate as base64 of its DER
/// form.
/// </summary>
internal sealed record SignedHeader(long Number, IReadOnlyList<string> X5c);

/// <summary>JSON of signatures, generated ahead of time.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(SignedMember))]
internal sealed partial class SigningJson : JsonSerializerContext;
