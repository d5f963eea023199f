using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Directory;

namespace FlameEdge.Collaborative.Bench;

/// <summary>One way to run a stream.</summary>
internal sealed record RunOptions(CanoeSettings Settings)
{
    /// <summary>Batches between a request and its packet.</summary>
    public int DelayBatches { get; init; } = 1;

    /// <summary>True if all networks begin with the same parameters.</summary>
    public bool HasCommonStart { get; init; } = true;

    /// <summary>The hidden widths of helpers, if they differ from the target's.</summary>
    public IReadOnlyList<int>? HelperHidden { get; init; }

    /// <summary>The engine of the target's network; null for plain C#.</summary>
    public SiteEngine? TargetEngine { get; init; }

    /// <summary>The engine of the helpers' networks; null for plain C#.</summary>
    public SiteEngine? HelperEngine { get; init; }

    /// <summary>True if packets hold random weights, to measure the mechanism without knowledge.</summary>
    public bool IsUntrained { get; init; }

    /// <summary>The percentage of bad packets, if the workload has any: 20, 50 or 100.</summary>
    public string? Offers { get; init; }

    /// <summary>The part of the right helper's network that is copied, untested, into the target's network when a class is new.</summary>
    public Transfer Transfer { get; init; }

    /// <summary>How helpers are chosen.</summary>
    public DirectorySettings Directory { get; init; } = new();
}

/// <summary>The part of a helper's network that replaces that of the target.</summary>
internal enum Transfer
{
    /// <summary>Nothing.</summary>
    None,

    /// <summary>All parameters.</summary>
    Model,

    /// <summary>The row of the last layer that leads to each new class.</summary>
    OutputRow,

    /// <summary>The most significant changes since the common start, and the row.</summary>
    AlignedDelta,
}

/// <summary>The result of a run, with the macro accuracy after each batch of each stream.</summary>
internal sealed record RunResult(List<double>[] Accuracies)
{
    /// <summary>Accuracies after the last batches before the change, on the classes known then.</summary>
    public List<double> Before { get; } = [];

    /// <summary>Bytes of packets, and 48 per request.</summary>
    public long PayloadBytes { get; set; }

    /// <summary>Batches in which the detector fired.</summary>
    public List<int> Alarms { get; } = [];

    /// <summary>The result of each batch, in the order of learning.</summary>
    public List<(int Batch, SiteStep Step)> Steps { get; } = [];

    /// <summary>The targets' verdicts on the packets that they received.</summary>
    public List<Verdict> Verdicts { get; } = [];

    /// <summary>The events of the run, in order.</summary>
    public List<StoryLine> Events { get; } = [];
}
