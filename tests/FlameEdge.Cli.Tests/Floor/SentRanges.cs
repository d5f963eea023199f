using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using FlameEdge.Federated.Trees.Growing;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;

namespace FlameEdge.Cli.Tests.Floor;

/// <summary>Reads an update of trees as a client of the broker can. The trees have a depth of 2 and two classes.</summary>
internal static partial class SentRanges
{
    private static readonly TreeShape s_shape = new(Trees: 1, Depth: 2, Features: 1, Outputs: 2);

    /// <summary>The number of rows in each range that has any; none if the packet is no update.</summary>
    public static IEnumerable<int> RowsIn(byte[] packet)
    {
        var start = packet.AsSpan().IndexOf("FEPV"u8);
        if (start < 0 || Samples().Match(Encoding.ASCII.GetString(packet, 0, start)) is not { Success: true } samples)
        {
            return [];
        }

        var body = new ReadOnlySequence<byte>(packet.AsMemory(start));
        var places = new SumPlaces(s_shape);
        if (PayloadHeader.Read(body).Count != (ulong)places.Length)
        {
            return [];
        }

        var sums = new float[places.Length];
        UpdateCodec.Plain.WithoutZeros().Decode(body, ParameterLayout.Opaque(PayloadHeader.Read(body).Signature, sums.Length), sums);
        var rows = int.Parse(samples.Groups["rows"].ValueSpan, CultureInfo.InvariantCulture);
        return sums[places.Rows..places.Curvatures].Where(static share => share != 0).Select(share => (int)Math.Round(share * rows));
    }

    [GeneratedRegex("\"samples\":(?<rows>[0-9]+)", RegexOptions.None, 60_000)]
    private static partial Regex Samples();
}
