using FlameEdge.Fuzzing.Running;

namespace FlameEdge.Fuzzing.Targets;

/// <summary>A target is a group of parsers that share the time of one run.</summary>
internal static class AllTargets
{
    private static readonly OrderedDictionary<string, Func<Parser[]>> s_all = new(StringComparer.Ordinal)
    {
        ["packets"] = PacketParsers.All,
        ["codecs"] = CodecParsers.All,
        ["canoe"] = CanoeParsers.All,
        ["state"] = StateParsers.All,
        ["notices"] = NoticeParsers.All,
        ["settings"] = SettingsParsers.All,
        ["data"] = static () => [.. FileParsers.All(), .. PayloadParsers.All()],
        ["bursts"] = BurstParsers.All,
        ["history"] = HistoryParsers.All,
        ["samples"] = SampleParsers.All,
        ["media"] = MediaParsers.All,
        ["onnx"] = OnnxParsers.All,
        ["weights"] = WeightParsers.All,
    };

    public static IEnumerable<string> Names => s_all.Keys;

    public static IReadOnlyList<Parser> Of(string name) => s_all[name]();
}
