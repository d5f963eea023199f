using System.Globalization;

namespace FlameEdge.Topology;

/// <summary>A personal model for each trainer, in addition to the shared one.</summary>
public sealed record PersonalSpec
{
    /// <summary>
    /// The kinds. <c>fedper</c> keeps some tensors on the trainer. <c>ditto</c> keeps a whole model close to the shared one.
    /// <c>fine-tune</c> takes further steps from the last shared model.
    /// </summary>
    public const string FedPer = "fedper",
        Ditto = "ditto",
        FineTune = "fine-tune";

    /// <summary><c>fedper</c>, <c>ditto</c> or <c>fine-tune</c>.</summary>
    public required string Kind { get; init; }

    /// <summary>
    /// For <c>fedper</c>: the tensors that stay on the trainer. Each entry is a full name, or a prefix that ends before a dot.
    /// </summary>
    public IReadOnlyList<string> Tensors { get; init; } = [];

    /// <summary>λ of <c>ditto</c>: the pull towards the shared model; at least 0.</summary>
    public double Lambda { get; init; }

    /// <summary>Steps of <c>fine-tune</c>; at least 1.</summary>
    public int Steps { get; init; }

    /// <summary>The share of a trainer's rows that is held out to score both models, in [0, 1); 0 for none.</summary>
    public double HoldOut { get; init; }

    /// <summary>All settings in one line.</summary>
    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"{Kind} {string.Join(',', Tensors)} {Lambda} {Steps} {HoldOut}");
}
