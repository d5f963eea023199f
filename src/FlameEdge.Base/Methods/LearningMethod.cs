namespace FlameEdge.Methods;

/// <summary>How a job's model learns. Code that runs jobs asks these questions, and names no method.</summary>
/// <remarks>
/// Only factories name a method, in a <c>switch</c> without a default arm, so that the compiler lists the places for a new method.
/// The defaults are the answers of <see cref="GradientDescent"/>.
/// </remarks>
internal closed class LearningMethod
{
    /// <summary>False if the job only scores its model file. It then has no rounds, no learned rows and no optimizer state.</summary>
    public virtual bool Learns => true;

    /// <summary>When the model is scored, and by whom.</summary>
    public virtual ScoringMode Scoring => ScoringMode.EachRound;

    /// <summary>True if the user's code reads the datasets, trains the model and saves the result.</summary>
    public virtual bool RunsUserCode => false;

    /// <summary>True if each round gives another part of the model, so that one round without a quorum fails the run.</summary>
    public virtual bool NeedsEveryRound => false;

    /// <summary>True if a repeated job starts from the model of its last run.</summary>
    public virtual bool ContinuesLastRun => true;

    /// <summary>True if a trainer passes over its rows once, so that it need not keep them in memory.</summary>
    public virtual bool ReadsRowsOnce => false;

    /// <summary>True if a worker that receives no data description must make one from its own rows.</summary>
    public virtual bool NeedsDescription => false;

    /// <summary>True if the model learns how frequent each class is, which <c>favorRare</c> then corrects.</summary>
    public virtual bool LearnsClassPriors => true;

    /// <summary>True if many values of an update are zero, so that it is packed without them.</summary>
    public virtual bool HasSparseUpdates => false;

    /// <summary>The number of first rounds in which the model's outputs cannot change. An early stop ignores their scores.</summary>
    public virtual int WarmUpRounds => 0;

    /// <summary>The default of <c>rounds.deadline</c>.</summary>
    public virtual TimeSpan DefaultDeadline => TimeSpan.FromMinutes(1);

    /// <summary>The method's line in a job's fingerprint; null for none. Stored runs resume only while this text stays the same.</summary>
    public virtual string? Fingerprint => null;

    /// <summary>The time that trainers may need to score a model; zero if it is short.</summary>
    /// <param name="deadline">The deadline of a round.</param>
    public virtual TimeSpan TimeToScore(TimeSpan deadline) => TimeSpan.Zero;
}
