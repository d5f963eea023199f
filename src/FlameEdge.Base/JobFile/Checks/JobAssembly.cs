using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>
/// Turns a draft into a job specification. It runs all checks, reports all problems at once, and builds only a valid job.
/// </summary>
internal static class JobAssembly
{
    /// <param name="draft">The job as it was read from the file, not yet checked.</param>
    /// <param name="programs">The available programs, for a job that will run; null for a job that is only expanded.</param>
    /// <param name="problems">Receives problems and notes.</param>
    /// <param name="rolesHere">The roles whose workers run in this process, so their programs must be available; null for all.</param>
    public static JobSpec? Assemble(
        JobDraft draft,
        IReadOnlySet<string>? programs,
        SpecProblems problems,
        IReadOnlySet<RoleName>? rolesHere
    )
    {
        RolesWithoutData.LeaveOut(draft, problems);
        var graph = new GraphIndex(draft, problems);
        ChannelChecks.Check(graph);
        AssociationDerivation.Derive(graph);
        AssociationChecks.Check(graph);
        DatasetChecks.Check(graph);
        GroupChecks.Check(graph);
        AggregationChecks.Check(graph);
        SelectionChecks.Check(graph);
        SamplingChecks.Check(graph);
        RingChecks.Check(graph);
        EarlyStopChecks.Check(graph);
        HybridChecks.Check(graph);
        CoordinationChecks.Check(graph);
        LiveChecks.Check(graph);
        PatchChecks.Check(graph);
        NumberChecks.Check(graph);
        TreeChecks.Check(graph);
        SolvedChecks.Check(graph);
        OwnLoopChecks.Check(graph);
        ScoringChecks.Check(graph);
        Compatibility.Check(JobFeatures.Of(graph, isToRun: programs is not null), problems);
        if (programs is not null)
        {
            ReplicaChecks.Check(graph);
            RunChecks.Check(graph, programs, rolesHere);
        }

        if (!problems.IsEmpty)
        {
            return null;
        }

        TreeDefaults.Apply(graph);
        NetworkDefaults.Apply(graph);
        var job = Build(graph);
        TopicChecks.Check(graph, job);
        RepeatChecks.Check(graph, job);
        OwnLossChecks.Check(graph, job);
        if (programs is not null)
        {
            KindChecks.Check(job, rolesHere, problems);
        }

        return problems.IsEmpty ? job : null;
    }

    private static JobSpec Build(GraphIndex graph)
    {
        var draft = graph.Job;
        return new()
        {
            Name = draft.Name,
            Title = draft.Title,
            Graph = new()
            {
                Roles = [.. draft.Roles.Select(role => BuildRole(graph, role))],
                Channels = [.. draft.Channels.Select(BuildChannel)],
            },
            Datasets = DatasetsOf(draft),
            Evaluation = draft.Evaluation is { } evaluation ? new DatasetId(evaluation.Value) : null,
            Model = ScoringChecks.Mark(ModelOf(draft), draft),
            Training = draft.Training,
            TrainingKeys = [.. OwnLoopChecks.KeysOf((draft.Root as SpecMapping)?["training"]).Select(static key => key.Text)],
            Rounds = draft.Rounds,
            Optimizer = draft.OptimizerSpec,
            Robust = draft.Robust,
            Privacy = draft.Privacy,
            SecureAggregation = draft.SecureAggregation,
            Personal = draft.Personal,
            Sampler = draft.Sampler,
            Backend = BackendOf(draft.Backend) ?? "mqtt",
            Fleet = draft.Fleet,
            Canoe = draft.Canoe,
            Seed = draft.Seed,
            FavorsRare = draft.FavorsRare,
        };
    }

    // A dataset that detects its features must not detect more of them than the model has inputs.
    private static Dictionary<DatasetId, DatasetSpec> DatasetsOf(JobDraft draft)
    {
        var inputs =
            draft.Model?.Input is [var count] ? count
            : draft.Model?.Path is null ? (int?)null
            : 0;
        return inputs is null
            ? draft.Datasets
            : draft.Datasets.ToDictionary(
                static pair => pair.Key,
                pair =>
                    pair.Value.Source is null or { Format: "csv", Features.Count: 0 }
                        ? pair.Value with
                        {
                            ModelInputs = inputs,
                        }
                        : pair.Value
            );
    }

    // For measured values, the job's labels give the number of model outputs, unless the data are on board of agents.
    private static ModelSpec? ModelOf(JobDraft draft) =>
        draft is { Model: { } model, Training.PredictsNumbers: true }
        && draft.Datasets.Values.Select(LabelsOf).Distinct().ToArray() is [> 0 and var labels]
            ? model with
            {
                Classes = labels,
            }
            : draft.Model;

    // One array of an npz file may hold many labels.
    private static int LabelsOf(DatasetSpec dataset) => dataset.Source is { HasSamples: false } source ? source.Numbers.Count : 0;

    private static RoleSpec BuildRole(GraphIndex graph, RoleDraft role) =>
        new()
        {
            Name = new(role.Name.Value),
            Program = role.Program?.Value ?? Programs.ThatFits(new(role.Name.Value), graph.TagsOf(role)),
            IsDataConsumer = role.IsDataConsumer,
            Replica = role.Replica,
            GroupAssociation = [.. role.Resolved.Select(association => association.Groups)],
            DatasetGroups = (role.DatasetGroups ?? []).ToDictionary(
                group => new GroupName(group.Group.Value),
                group => (IReadOnlyList<DatasetId>)[.. group.Datasets.Select(dataset => new DatasetId(dataset.Value))]
            ),
            Needs = role.Needs,
            Settings = role.Settings,
        };

    private static ChannelSpec BuildChannel(ChannelDraft channel) =>
        new()
        {
            Name = new(channel.Name.Value),
            Pair = (new(channel.Pair[0].Value), new(channel.Pair[1].Value)),
            Groups = [.. channel.Groups.Select(group => new GroupName(group.Value))],
            FunctionTags = channel.FunctionTags!.ToDictionary(
                entry => new RoleName(entry.Role.Value),
                entry => (IReadOnlyList<string>)[.. entry.Tags.Select(tag => tag.Value)]
            ),
            Backend = BackendOf(channel.Backend),
            UpCodec = channel.UpCodec,
            DownCodec = channel.DownCodec,
            Selector = channel.SelectorSpec,
            GroupLabel = channel.GroupLabel?.Value,
        };

    /// <summary>Maps Flame's backends to ours. p2p becomes a direct TCP connection, and the others run over MQTT.</summary>
    private static string? BackendOf(LocatedName? backend) =>
        backend?.Value switch
        {
            null => null,
            "p2p" => "tcp",
            var word => Vocabulary.Own.Backends.Contains(word) ? word : "mqtt",
        };
}
