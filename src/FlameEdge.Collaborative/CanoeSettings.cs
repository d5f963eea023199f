using FlameEdge.Collaborative.Significance;

namespace FlameEdge.Collaborative;

/// <summary>
/// The settings with which a Canoe site learns, asks and helps. The defaults suit common data. <see cref="ForImages"/> and the like are the
/// other presets of docs/reference/job-file.md.
/// </summary>
public sealed record CanoeSettings
{
    /// <summary>The site's usual learning rate, also before any drift. A network that learns slowly makes better use of help.</summary>
    public float LearningRate { get; init; } = 0.02f;

    /// <summary>
    /// The learning rate for <see cref="AloneBatches"/> batches after a new label, while no specialist is active. It lets a site without
    /// help learn faster.
    /// </summary>
    public float AloneRate { get; init; } = 0.05f;

    /// <summary>The number of batches after a new label in which the site may use <c>AloneRate</c>.</summary>
    public int AloneBatches { get; init; } = 60;

    /// <summary>The learning rate of the specialists.</summary>
    public float SpecialistRate { get; init; } = 0.02f;

    /// <summary>Rows of each class kept for replay.</summary>
    public int ReplayPerClass { get; init; } = 20;

    /// <summary>Replay rows are drawn from this many of the most recent rows of a class.</summary>
    internal int ReplayAmong { get; init; } = int.MaxValue;

    /// <summary>True for a site on live data: its first class is the healthy one, and its labels are few.</summary>
    internal bool IsLive { get; init; }

    /// <summary>Replayed rows in each step.</summary>
    public int ReplayedRows { get; init; } = 16;

    /// <summary>n₀: the number of local examples at which the site fully trusts its own logit for a helped class.</summary>
    public int HandOverExamples { get; init; } = 100;

    /// <summary>The number of mini-batches that fit a received specialist to the local rows.</summary>
    public int HardeningSteps { get; init; } = 40;

    /// <summary>True to test received knowledge before use. False, for experiments, accepts it untested.</summary>
    public bool IsGated { get; init; } = true;

    /// <summary>Edge of the squares over which an image is averaged before a specialist sees it; 1 for none.</summary>
    public int AveragingFactor { get; init; } = 1;

    /// <summary>
    /// True to also train a twin without help, and to combine both predictions. Useless help then costs no accuracy. This doubles the steps
    /// and parameters of the site's own network.
    /// </summary>
    public bool KeepsTwin { get; init; } = true;

    /// <summary>
    /// True to ask also for known classes whose recall has fallen below one half, shortly after a new class has appeared.
    /// </summary>
    public bool AsksForDipped { get; init; }

    /// <summary>
    /// True to ask again for classes that have a specialist but a recall below one half, because their data have changed. The original
    /// helper sends only the changes.
    /// </summary>
    public bool AsksToRefresh { get; init; }

    /// <summary>The rise of the error on known classes at which the site asks for a helper's whole model; 0 for never.</summary>
    public double BorrowAtRise { get; init; }

    /// <summary>
    /// The number of batches in which the site's own network does not learn a new class, because help is expected; 0 for none.
    /// </summary>
    public int FreezeBatches { get; init; } = 5;

    /// <summary>Batches after which an unanswered request is given up and the next helper asked.</summary>
    public int RequestTimeoutBatches { get; init; } = 10;

    /// <summary>The number of retired specialists that are kept for classes that may return.</summary>
    public int ColdSpecialists { get; init; } = 64;

    /// <summary>The settings for extracting knowledge for other sites.</summary>
    public ExtractionSettings Extraction { get; init; } = new();

    /// <summary>False for an isolated site, which never asks for help.</summary>
    public bool Collaborates { get; init; } = true;

    /// <summary>The preset for images of 28 × 28 pixels and more. It uses 2 × 2 averaging.</summary>
    public static CanoeSettings ForImages { get; } = new() { AveragingFactor = 2 };

    /// <summary>
    /// The preset for features of body-worn or machine sensors at similar sites. It uses aligned deltas within a lineage, and few examples
    /// per helper.
    /// </summary>
    public static CanoeSettings ForSensors { get; } =
        new()
        {
            Extraction = new() { AlignedDeltas = 128, Examples = 80 },
        };

    /// <summary>The preset for few inputs and ordered or overlapping classes. It uses more units and a slower hand-over.</summary>
    public static CanoeSettings ForFewInputs { get; } =
        new()
        {
            AloneRate = 0.02f,
            HandOverExamples = 300,
            Extraction = new() { Units = [16, 8] },
        };

    /// <summary>
    /// The preset for drift in all classes. The site also asks for classes whose recall has fallen, and may borrow a whole model.
    /// </summary>
    public static CanoeSettings ForBroadDrift { get; } =
        new()
        {
            LearningRate = 0.05f,
            AsksForDipped = true,
            BorrowAtRise = 0.1,
        };
}
