using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Aggregation.Personal;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Coordination;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.Fairness;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Federated.Privacy;
using FlameEdge.Federated.Replicas;
using FlameEdge.Federated.Sampling;
using FlameEdge.Federated.SecureAggregation;
using FlameEdge.Federated.Selection;
using FlameEdge.Federated.Solving;
using FlameEdge.Federated.Training;
using FlameEdge.Federated.Trees;
using FlameEdge.Methods;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loops;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated;

/// <summary>
/// Finds the parts that a job's features add to the rounds. Trainers and aggregators know only these parts, not the features.
/// </summary>
internal static class Features
{
    /// <summary>Opens a model for a worker: with its engine, unless the model needs none.</summary>
    /// <exception cref="Diagnostics.ModelMismatchException">The model cannot be built, trained or fed with such samples.</exception>
    public static ITrainer OpenModel(RoleContext context, ModelSpec model, IReadOnlyList<int> shape, int outputs, TrainingSpec training) =>
        OpenWithoutEngine(model, shape, outputs, training) ?? context.OpenModel(model, shape, outputs, training);

    /// <summary>Opens a model that needs no engine; null for all others.</summary>
    /// <exception cref="Diagnostics.ModelMismatchException">The model cannot be built for such samples.</exception>
    public static ITrainer? OpenWithoutEngine(ModelSpec model, IReadOnlyList<int> shape, int outputs, TrainingSpec training) =>
        model.Method switch
        {
            OwnLoop => OwnModel.Open(model),
            BoostedTrees => TreePart.Open(model, shape, outputs, training),
            GradientDescent or SolvedLayer or Methods.OnlyScoring => null,
        };

    /// <summary>The model's own learning method; null if its updates are changes of its values.</summary>
    public static IOwnUpdates? UpdatesOf(JobSpec job, ITrainer trainer, DataDescription? description = null) =>
        (IOwnUpdates?)TreeUpdates.For(job, trainer, description) ?? SolvedUpdates.For(trainer);

    /// <summary>How a trainer chooses its aggregator.</summary>
    public static AggregatorChoice AggregatorOf(RoleContext context, IChannel channel) =>
        ReplicaChooser.For(context, channel) ?? new AggregatorChoice(channel, context.FindChannel(FunctionTags.Coordinate));

    /// <summary>
    /// A trainer's parts: first those around its training, from the outside in, then those around its upload. A part that the job does not
    /// use is null.
    /// </summary>
    /// <remarks>Do not change the order. Parts that have state store it in this order.</remarks>
    public static async IAsyncEnumerable<TrainerPart?> OfTrainer(
        LocalModel local,
        IChannel channel,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var ownMethod = TreePart.For(local) ?? (TrainerPart?)SumPart.For(local) ?? LoopPart.For(local, channel);
        yield return await DeviceScores.ForAsync(local, channel, cancellationToken);
        yield return PersonalPart.For(local);
        yield return ownMethod is null ? local.Step : null;
        yield return MeasuredLosses.For(local);
        yield return FairnessPart.For(local);
        yield return ownMethod;
        yield return SamplerPart.For(local);
        yield return PrivacyPart.For(local.Context);
        yield return MaskedUpload.For(local, channel);
    }

    /// <summary>
    /// Decides which workers take part in an aggregator's rounds. A job with more than one such feature is rejected when it is read.
    /// </summary>
    public static Participation ParticipationOf(RoleContext context, ChannelInbox inbox) =>
        CoordinatedPlan.For(context)
        ?? ReplicaMembers.For(context, inbox)
        ?? SelectedClients.For(context, inbox.Source)
        ?? (Participation)new FullParticipation();

    /// <summary>The feature that sets the pace of an aggregator's rounds; null if only the deadline counts.</summary>
    public static IRoundPace? PaceOf(RoleContext context, IChannel channel) => SamplerPace.For(context, channel);

    /// <summary>The collector that runs an aggregator's rounds: <paramref name="plain"/>, unless a feature replaces it.</summary>
    public static IRoundCollector CollectorOf(RoleContext context, ChannelInbox inbox, RoundCollector plain) =>
        SecureCollector.For(context, inbox, plain) ?? (IRoundCollector)plain;
}
