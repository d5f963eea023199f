using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Checks that a ring joins peers of one role and has no codec, because it sums the weighted changes exactly.</summary>
internal static class RingChecks
{
    public static void Check(GraphIndex graph)
    {
        foreach (
            var channel in graph.Channels.Where(channel =>
                channel.FunctionTags?.Any(entry => entry.Tags.Any(tag => tag.Value == FunctionTags.RingAllReduce)) == true
            )
        )
        {
            Check(graph, channel);
        }
    }

    private static void Check(GraphIndex graph, Reading.ChannelDraft channel)
    {
        var node = channel.Name.Node;
        if (channel.Pair is [var first, var second] && first.Value != second.Value)
        {
            graph.Problems.Add(
                node,
                $"{channel}: {FunctionTags.RingAllReduce} is for a channel among equals; name the same role twice in pair"
            );
        }

        if (channel.UpCodec != CodecSpec.Plain || channel.DownCodec != CodecSpec.Plain)
        {
            graph.Problems.Add(
                node,
                $"{channel}: the parts of a sum are sent exactly, because all members need the same bits; leave the codec out"
            );
        }
    }
}
