using System.Buffers.Binary;
using System.Security.Cryptography;

namespace FlameEdge.Federated.Privacy;

/// <summary>
/// Draws standard normal values that cannot be reproduced, from the system's cryptographic generator with the Box-Muller transform.
/// </summary>
/// <remarks>An attacker who learns a seed could subtract the noise. So this is the only source of randomness that takes no seed.</remarks>
/// <seealso href="https://doi.org/10.1214/aoms/1177706645">Box and Muller 1958</seealso>
internal static class SecretNormals
{
    private const double Unit = 1.0 / (1UL << 53);

    /// <summary>Fills <paramref name="normals"/> with independent standard normal values.</summary>
    public static void Fill(Span<double> normals)
    {
        Span<byte> bits = stackalloc byte[16];
        for (var i = 0; i < normals.Length; i += 2)
        {
            RandomNumberGenerator.Fill(bits);

            // In (0, 1], so that the logarithm is finite.
            var first = ((BinaryPrimitives.ReadUInt64LittleEndian(bits) >> 11) + 1) * Unit;
            var second = (BinaryPrimitives.ReadUInt64LittleEndian(bits[8..]) >> 11) * Unit;
            var (sine, cosine) = Math.SinCos(2 * Math.PI * second);
            var radius = Math.Sqrt(-2 * Math.Log(first));
            normals[i] = radius * cosine;
            if (i + 1 < normals.Length)
            {
                normals[i + 1] = radius * sine;
            }
        }
    }
}
