using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Topology;

public sealed class BuiltInKindsTests
{
    [Fact]
    public void The_built_in_words_are_those_that_the_readers_accept()
    {
        Assert.Equal([.. SelectorReader.Kinds.Keys, "default"], BuiltInKinds.Of(BuiltInKinds.Selector));
        Assert.Equal(AggregationReader.Rules.Keys, BuiltInKinds.Of(BuiltInKinds.Robust));
        Assert.Equal([.. AggregationReader.Optimizers.Keys, "sgd", "adam", "adamw"], BuiltInKinds.Of(BuiltInKinds.Optimizer));
        Assert.Equal(CodecReader.Words, BuiltInKinds.Of(BuiltInKinds.Codec));
    }
}
