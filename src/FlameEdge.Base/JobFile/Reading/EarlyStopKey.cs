using System.Globalization;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>The two spellings of <c>rounds.earlyStop</c>.</summary>
internal static class EarlyStopKey
{
    /// <summary>The key as people write it.</summary>
    public const string Name = "earlyStop";

    /// <summary>The key in the texts that controllers store. A job that is submitted again is compared with such a text.</summary>
    public const string Sent = "//+earlyStop";

    /// <summary>Reads the value from the section <c>rounds</c>; 0 if it is absent.</summary>
    public static int Read(Fields rounds) =>
        rounds.Whole(Name, 0)
        ?? (
            int.TryParse((rounds.Node[Sent] as SpecScalar)?.Text, NumberStyles.None, CultureInfo.InvariantCulture, out var sent) ? sent : 0
        );
}
