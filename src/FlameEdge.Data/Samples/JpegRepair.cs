namespace FlameEdge.Data.Samples;

/// <summary>Prepares a JPEG file for the decoder, which neither notices a missing end nor supplies missing tables.</summary>
internal static class JpegRepair
{
    private const byte HuffmanTables = 0xC4;
    private const byte StartOfScan = 0xDA;
    private const byte EndOfImage = 0xD9;

    // A segment with the four tables of ITU-T T.81, K.3. USB cameras leave them out of their frames.
    private static readonly byte[] s_usualTables = Convert.FromHexString(
        "FFC401A2"
            + "0000010501010101010100000000000000000102030405060708090A0B"
            + "0100030101010101010101010000000000000102030405060708090A0B"
            + "100002010303020403050504040000017D01020300041105122131410613516107227114328191A1082342B1C11552D1F02433627282090A16171819"
            + "1A25262728292A3435363738393A434445464748494A535455565758595A636465666768696A737475767778797A838485868788898A929394959697"
            + "98999AA2A3A4A5A6A7A8A9AAB2B3B4B5B6B7B8B9BAC2C3C4C5C6C7C8C9CAD2D3D4D5D6D7D8D9DAE1E2E3E4E5E6E7E8E9EAF1F2F3F4F5F6F7F8F9FA"
            + "1100020102040403040705040400010277000102031104052131061241510761711322328108144291A1B1C109233352F0156272D10A162434E125F1"
            + "1718191A262728292A35363738393A434445464748494A535455565758595A636465666768696A737475767778797A82838485868788898A92939495"
            + "969798999AA2A3A4A5A6A7A8A9AAB2B3B4B5B6B7B8B9BAC2C3C4C5C6C7C8C9CAD2D3D4D5D6D7D8D9DAE2E3E4E5E6E7E8E9EAF2F3F4F5F6F7F8F9FA"
    );

    /// <summary>The file with its Huffman tables.</summary>
    /// <exception cref="InvalidDataException">The file is cut off.</exception>
    public static ReadOnlySpan<byte> Of(ReadOnlySpan<byte> jpeg)
    {
        // A preview in the header has tables and an end of its own.
        var rest = jpeg[2..];
        var hasTables = false;
        while (rest is [0xFF, not StartOfScan and var marker, var high, var low, ..])
        {
            hasTables |= marker == HuffmanTables;
            rest = rest[Math.Min(rest.Length, marker == 0xFF ? 1 : 2 + (high << 8) + low)..];
        }

        return rest.IndexOf([(byte)0xFF, EndOfImage]) < 0 ? throw new InvalidDataException("it is cut off")
            : hasTables ? jpeg
            : (byte[])[.. jpeg[..2], .. s_usualTables, .. jpeg[2..]];
    }
}
