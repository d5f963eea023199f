using FlameEdge.Files;
using FlameEdge.Methods;

namespace FlameEdge.Topology;

/// <summary>A job, as its file describes it.</summary>
public sealed record JobSpec
{
    /// <summary>The job's name in the safe form that topics use.</summary>
    public required JobId Name { get; init; }

    /// <summary>The name as the author wrote it.</summary>
    public required string Title { get; init; }

    /// <summary>Roles and channels.</summary>
    public required TopologyGraph Graph { get; init; }

    /// <summary>All datasets by name, in the job's order. Each part of a partition is a separate dataset.</summary>
    public required IReadOnlyDictionary<DatasetId, DatasetSpec> Datasets { get; init; }

    /// <summary>The dataset the top aggregator scores the model on after every round; null for none.</summary>
    public DatasetId? Evaluation { get; init; }

    /// <summary>The model that is learned; null in a job that only describes a topology.</summary>
    public ModelSpec? Model { get; init; }

    /// <summary>How a trainer learns within a round.</summary>
    public TrainingSpec Training { get; init; } = new();

    /// <summary>The keys that the job file sets under <c>training</c>, even if their values are the defaults.</summary>
    internal IReadOnlyList<string> TrainingKeys { get; init; } = [];

    /// <summary>The number of rounds, and the rules for ending a round.</summary>
    public RoundSpec Rounds { get; init; } = new();

    /// <summary>How the top aggregator computes the next model. Some algorithms also change how trainers train.</summary>
    public OptimizerSpec Optimizer { get; init; } = new();

    /// <summary>The rule that replaces the mean in every aggregator; null for the mean.</summary>
    public RobustSpec? Robust { get; init; }

    /// <summary>Settings for the differential privacy of the job's trainers; null for none.</summary>
    public PrivacySpec? Privacy { get; init; }

    /// <summary>Settings for masking the updates; null for unmasked updates.</summary>
    public SecureAggregationSpec? SecureAggregation { get; init; }

    /// <summary>Settings for a personal model on each trainer; null for none.</summary>
    public PersonalSpec? Personal { get; init; }

    /// <summary>The sampler that chooses the rows that a trainer learns from; null for all rows.</summary>
    public SamplerSpec? Sampler { get; init; }

    /// <summary>True if all trainers have the same weight, regardless of their number of samples.</summary>
    public bool CountsAlike => Optimizer.CountsAlike || Privacy is not null;

    /// <summary>Backend of channels that name none: <c>mqtt</c>, <c>tcp</c> or <c>memory</c>.</summary>
    public string Backend { get; init; } = "mqtt";

    /// <summary>True if a channel exists within one process only.</summary>
    public bool IsInMemory(ChannelSpec channel) => (channel.Backend ?? Backend) == "memory";

    /// <summary>How a controller runs the job on a fleet.</summary>
    public FleetSpec Fleet { get; init; } = new();

    /// <summary>How sites collaborate, if this is a Canoe job.</summary>
    public CanoeSpec Canoe { get; init; } = new();

    /// <summary>The random seed. All randomness of the job derives from the seed, the worker and the round.</summary>
    public ulong Seed { get; init; }

    /// <summary>What made the job in a program, if it completes the job once the rows are read; otherwise null.</summary>
    internal object? Origin { get; init; }

    /// <summary>True if the model names a rare class at a lower probability than the others.</summary>
    internal bool FavorsRare { get; init; } = true;

    /// <summary>How the model learns. A job without a model has the answers of gradient descent.</summary>
    internal LearningMethod Method => Model?.Method ?? new GradientDescent();

    /// <summary>The custom kinds that a role's program must provide.</summary>
    internal IEnumerable<OwnKind> OwnKindsOf(RoleSpec role)
    {
        var sends = Graph.Channels.Where(channel => channel.Has(role.Name, FunctionTags.Distribute)).ToList();
        IEnumerable<DatasetId> read =
        [
            .. role.DatasetGroups.Values.SelectMany(static ids => ids),
            .. sends.Count > 0 && Evaluation is { } evaluation ? [evaluation] : Array.Empty<DatasetId>(),
        ];
        IEnumerable<OwnKind?> kinds =
        [
            .. sends.Select(static channel => channel.Selector.Own),
            .. sends.Count > 0 ? [Robust?.Own, Optimizer.Own] : Array.Empty<OwnKind?>(),
            .. Graph
                .Channels.Where(channel => channel.Pair.First == role.Name || channel.Pair.Second == role.Name)
                .SelectMany(static channel => new[] { channel.UpCodec.Own, channel.DownCodec.Own }),
            .. read.Select(id => Datasets.GetValueOrDefault(id)?.Source?.Own),
            role.IsDataConsumer && Model is { Method.RunsUserCode: true, Trainer: { } trainer } ? OwnKind.OfTrainer(trainer) : null,
            OwnLosses.Of(this, role) is { } loss ? OwnKind.OfLoss(loss) : null,
        ];
        return kinds.OfType<OwnKind>().DistinctBy(static kind => kind.Id);
    }

    /// <summary>
    /// The training settings of a role. The role's own settings override the job's. Unknown settings are left to the user's program.
    /// </summary>
    public TrainingSpec TrainingOf(RoleName role) => TrainingReader.Above(Training, Graph.Roles.First(spec => spec.Name == role).Settings);

    /// <summary>
    /// The engine of a role, among those of a program in their order. ONNX Runtime cannot run a module or a loss of TorchSharp.
    /// </summary>
    internal string RuntimeOf(RoleName role, IReadOnlyList<string> engines)
    {
        var training = TrainingOf(role);
        var needsTorch = training.OwnLoss is not null || (Model is { NeedsModule: true } && engines[0] == "onnx");
        return training.Runtime ?? (needsTorch && engines.Contains("torch") ? "torch" : engines[0]);
    }

    /// <summary>True if the role is a Canoe site with an own network. A stored stream brings its own model.</summary>
    internal bool IsPatchedIn(RoleSpec role) => role.Program == Programs.Site && Model is { IsPatched: true } && Canoe.Stream is null;
}

/// <summary>The model that a job learns: one of the built-in kinds, or an ONNX file.</summary>
public sealed record ModelSpec
{
    /// <summary>The <see cref="Kind"/> of boosted trees.</summary>
    internal const string TreesKind = "trees";

    /// <summary>The <see cref="Kind"/> of a model that the user's own loop trains.</summary>
    internal const string OwnKind = "own";

    /// <summary><c>trees</c>, <c>softmax</c>, <c>mlp</c>, <c>lenet</c>, <c>cnn</c>, <c>onnx</c>, <c>torch</c> or <c>own</c>.</summary>
    public required string Kind { get; init; }

    /// <summary>Number of boosted trees of kind <c>trees</c>, from 1 to 2000; null for the default.</summary>
    public int? Trees { get; init; }

    /// <summary>Levels of each boosted tree, from 2 to 8; null for the default.</summary>
    public int? Depth { get; init; }

    /// <summary>How the model learns. It is computed on each call, because programs change models with <c>with</c>.</summary>
    internal LearningMethod Method =>
        IsOnlyScored ? new OnlyScoring()
        : IsTrees ? new BoostedTrees(Trees ?? TreeSettings.UsualTrees, Depth ?? TreeSettings.UsualDepth)
        : HasOwnLoop ? new OwnLoop(Trainer, Settings)
        : IsSolved ? new SolvedLayer()
        : new GradientDescent();

    /// <summary>True for boosted trees.</summary>
    internal bool IsTrees => Kind == TreesKind;

    /// <summary>The name of the loop that trains a model of kind <c>own</c>.</summary>
    public string? Trainer { get; init; }

    /// <summary>The settings of that loop, as a flat JSON object of at most 4096 bytes; null for none.</summary>
    public string? Settings { get; init; }

    /// <summary>Widths of the hidden layers of an <c>mlp</c>.</summary>
    public IReadOnlyList<int> Hidden { get; init; } = [];

    /// <summary><c>relu</c>, <c>tanh</c> or <c>sigmoid</c>, between the layers of an <c>mlp</c>.</summary>
    public string Activation { get; init; } = "relu";

    /// <summary>Shape of one sample, such as [64] or [1, 28, 28]; null to take it from the evaluation data.</summary>
    public IReadOnlyList<int>? Input { get; init; }

    /// <summary>Number of classes; null to take it from the evaluation data.</summary>
    public int? Classes { get; init; }

    /// <summary>The file of kind <c>onnx</c>, or the first weights of <c>own</c> or <c>torch</c>, from the job file's folder.</summary>
    public string? Path { get; init; }

    /// <summary>Controls access to the model file.</summary>
    internal DataFolder Folder { get; init; } = DataFolder.Everywhere;

    /// <summary>The name of a module that the program provides, for kind <c>torch</c>.</summary>
    public string? Module { get; init; }

    /// <summary>
    /// Names of tensors that keep their values, <c>*</c> for any part of a name: <c>conv*.weight</c>. They are never sent.
    /// </summary>
    public IReadOnlyList<string> Freeze { get; init; } = [];

    /// <summary>
    /// The number of layers that are trained, counted from the last. Only layers with tensors count. Null for all layers.
    /// </summary>
    public int? TrainLast { get; init; }

    /// <summary>
    /// For kind <c>onnx</c>: true to train batch normalization with the statistics of each batch, and with dropout.
    /// Otherwise the file decides.
    /// </summary>
    public bool? TrainingMode { get; init; }

    /// <summary>True to replace the last linear layer of an ONNX file with one that fits the labels, or to add such a layer.</summary>
    /// <remarks>For kind <c>torch</c>: the tensors that depend on the number of classes are not taken from <see cref="Path"/>.</remarks>
    public bool? NewLastLayer { get; init; }

    /// <summary>For kind <c>onnx</c>: a new last layer that is <c>solved</c> from sums, or has <c>scaled</c> inputs.</summary>
    /// <remarks>A scaled one takes gradient steps. With <c>predict: input</c>, <c>solved</c> learns good parts from patches.</remarks>
    public string? LastLayer { get; init; }

    /// <summary>True if the model is solved from sums, in place of gradient steps.</summary>
    internal bool IsSolved => LastLayer == LastLayers.Solved;

    /// <summary>True if the last layer of the file in <see cref="Path"/> is not used.</summary>
    internal bool RenewsLastLayer => NewLastLayer == true || LastLayer is not null;

    /// <summary>True in a job with <c>rounds.count: 0</c>, which scores its file and learns nothing.</summary>
    internal bool IsOnlyScored { get; init; }

    /// <summary>In such a job: true if it names the mean and deviation that turn the file's outputs into measured values.</summary>
    internal bool HasLabelScale { get; init; }

    /// <summary>True for the built-in networks of convolutions.</summary>
    internal bool TakesPlanes => Kind is "cnn" or "lenet";

    /// <summary>True to learn only the tensors of an ONNX file that versions up to 3d9c7400 learned.</summary>
    internal bool HasFormerTensors { get; init; }

    /// <summary>True for the kinds whose layers a Canoe site does not know. It helps with patches of them.</summary>
    internal bool IsPatched => Kind is "cnn" or "onnx" or "torch";

    /// <summary>True if the user's own loop trains the model, in place of an engine.</summary>
    internal bool HasOwnLoop => Kind == OwnKind;

    /// <summary>True if the job knows only the tensors of the file in <see cref="Path"/>, and not what they compute.</summary>
    internal bool IsOnlyWeights => Method.RunsUserCode;

    /// <summary>True if no program can predict from the job's result alone.</summary>
    internal bool HasNoPredictor => Method.RunsUserCode;

    /// <summary>True if all first values come from the file in <see cref="Path"/>, so that their score means something.</summary>
    internal bool StartsFromFile => IsOnlyWeights || (Path is not null && !RenewsLastLayer);

    /// <summary>True if only a program that adds the <see cref="Module"/> can compute the model.</summary>
    internal bool NeedsModule => Kind == "torch";
}

/// <summary>The loss function that training minimizes.</summary>
public enum LossKind
{
    /// <summary>Mean over rows of -ln softmax(logits)[label].</summary>
    CrossEntropy,

    /// <summary>Mean over rows and classes of the log loss of sigmoid(output) against the one-hot target.</summary>
    BinaryCrossEntropy,

    /// <summary>Mean over rows and classes of (output - target)², the target one-hot.</summary>
    MeanSquared,

    /// <summary>The squared error, but a residual |r| beyond <see cref="TrainingSpec.HuberDelta"/> counts linearly.</summary>
    Huber,
}

/// <summary>The optimizer that turns a gradient into a training step.</summary>
public enum OptimizerKind
{
    /// <summary>Stochastic gradient descent with momentum, weight decay in the gradient.</summary>
    Sgd,

    /// <summary>Kingma and Ba 2015, weight decay in the gradient.</summary>
    Adam,

    /// <summary>Loshchilov and Hutter 2019: Adam with weight decay apart from the gradient.</summary>
    AdamW,
}

/// <summary>How a trainer learns within one round: mini-batch gradient descent.</summary>
/// <remarks>
/// Each step computes g = gradient + proximal (p - received p) + correction. It then clips g by its total norm and applies the optimizer's
/// rule. Optimizer state is zero at the start of each round.
/// </remarks>
public sealed record TrainingSpec
{
    /// <summary>The training runtime, <c>onnx</c> or <c>torch</c>; null for the first runtime that is available in the process.</summary>
    public string? Runtime { get; init; }

    /// <summary>True if each output of the model has a target value: with <c>predict: number</c>, <c>input</c> or <c>classes</c>.</summary>
    public bool PredictsNumbers { get; init; }

    /// <summary>What the model predicts.</summary>
    internal PredictionKind Predicts
    {
        get => field == PredictionKind.Class && PredictsNumbers ? PredictionKind.Number : field;
        init;
    }

    /// <summary>The key that names <see cref="Predicts"/> in a job file, such as <c>predict: number</c>.</summary>
    internal string PredictKey => $"predict: {Predicts.ToString().ToLowerInvariant()}";

    /// <summary>The loss function to minimize, unless <see cref="OwnLoss"/> is set.</summary>
    public LossKind Loss { get; init; }

    /// <summary>The name of a loss that the program adds with <c>TorchEngine.AddLoss</c>; null to use <see cref="Loss"/>.</summary>
    /// <remarks>Training and scores use it. <see cref="Loss"/> then decides only how outputs become probabilities.</remarks>
    public string? OwnLoss { get; init; }

    /// <summary>The residual at which <see cref="LossKind.Huber"/> becomes linear; above 0.</summary>
    public double HuberDelta { get; init; } = 1;

    /// <summary>The optimizer that turns gradients into steps.</summary>
    public OptimizerKind Optimizer { get; init; }

    /// <summary>Step size; above 0.</summary>
    public double LearningRate { get; init; } = 0.1;

    /// <summary>How the learning rate falls by round; null for the same rate in every round.</summary>
    public LearningRateDecay? LearningRateDecay { get; init; }

    /// <summary>
    /// The momentum, in [0, 1): v = momentum * v + g; p -= learningRate * v. The velocity v starts at zero in each round.
    /// </summary>
    public double Momentum { get; init; }

    /// <summary>True for Nesterov momentum in SGD: p -= learningRate * (g + momentum * v) (Sutskever et al. 2013).</summary>
    public bool Nesterov { get; init; }

    /// <summary>
    /// The weight decay, at least 0: g += weightDecay * p. AdamW instead first multiplies p by 1 - learningRate * weightDecay.
    /// </summary>
    public double WeightDecay { get; init; }

    /// <summary>Decay of Adam's mean of gradients; in [0, 1).</summary>
    public double Beta1 { get; init; } = 0.9;

    /// <summary>Decay of Adam's mean of squared gradients; in [0, 1).</summary>
    public double Beta2 { get; init; } = 0.999;

    /// <summary>Added to the root of Adam's mean of squared gradients; above 0.</summary>
    public double Epsilon { get; init; } = 1e-8;

    /// <summary>
    /// The maximum Euclidean norm of the gradient over all parameters; null for no limit. A longer gradient is scaled by clipNorm / (norm +
    /// 1e-6).
    /// </summary>
    public double? ClipNorm { get; init; }

    /// <summary>FedProx's pull towards the received parameters (Li et al. 2020, equation 2); at least 0.</summary>
    public double Proximal { get; init; }

    /// <summary>Passes over the local data per round; used if <see cref="Steps"/> is null.</summary>
    public int Epochs { get; init; } = 1;

    /// <summary>Batches per round, regardless of the data's size; null to count by epochs.</summary>
    public int? Steps { get; init; }

    /// <summary>Rows per step; null for all rows in one full batch.</summary>
    public int? BatchSize { get; init; } = 32;

    /// <summary>Threads of the engine per worker.</summary>
    public int Threads { get; init; } = 1;
}

/// <summary>How many rounds a job has, and when a round is over.</summary>
public sealed record RoundSpec
{
    private static readonly TimeSpan s_longestGathering = TimeSpan.FromMinutes(1);

    /// <summary>Rounds to run. With 0 in a job file, the job only scores its model file.</summary>
    public int Count { get; init; } = 10;

    /// <summary>The rounds without a gain on the scored rows after which the run ends with its best model; 0 to run all rounds.</summary>
    internal int EarlyStop { get; init; }

    /// <summary>The last rounds of trees with an early stop, which also learn from the held-out rows; 0 to keep these rows out.</summary>
    public int WithHeldOut { get; init; }

    /// <summary>The number of workers whose updates make a round valid; null for the whole cohort.</summary>
    public int? Quorum { get; init; }

    /// <summary>The quorum as a share of the cohort in (0, 1], rounded up; null if <see cref="Quorum"/> applies.</summary>
    public double? QuorumShare { get; init; }

    /// <summary>
    /// True if a round ends as soon as it has its quorum. The aggregator then stops the stragglers instead of waiting for them.
    /// </summary>
    public bool Eager { get; init; }

    /// <summary>The maximum time that a round waits for its cohort.</summary>
    public TimeSpan Deadline { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>The maximum time that a worker waits for a peer that it needs.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>The number of consecutive rounds without a quorum after which the job fails.</summary>
    public int MaxFailures { get; init; } = 3;

    /// <summary>
    /// True if a round without a quorum at its deadline does not count as a failure. It waits for the missing workers and is repeated.
    /// </summary>
    internal bool WaitsForQuorum { get; init; }

    /// <summary>How long the present workers wait for the rest of the cohort before the first round.</summary>
    internal TimeSpan Gathering => WaitsForQuorum && Deadline > s_longestGathering ? s_longestGathering : Deadline;

    /// <summary>The largest accepted magnitude of a value in an update. It determines the step of the exact sum.</summary>
    public double LargestValue { get; init; } = 1024;

    /// <summary>The smallest number of counted workers that makes a round of <paramref name="cohort"/> workers valid; at least 1.</summary>
    public int QuorumOf(int cohort) =>
        Math.Max(1, QuorumShare is { } share ? (int)Math.Ceiling(share * cohort) : Math.Min(Quorum ?? cohort, cohort));
}
