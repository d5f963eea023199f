using System.Globalization;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile;

/// <summary>Reads a job in FlameEdge's format from its YAML or JSON syntax tree (docs/job-file.md).</summary>
internal static class JobReader
{
    /// <summary>Reads the job; null if it has problems. Overrides and parameters change <paramref name="root"/> in place.</summary>
    /// <param name="root">The file's tree.</param>
    /// <param name="folder">The folder that relative paths start from.</param>
    /// <param name="overrides">Values that override those in the file.</param>
    /// <param name="programs">The available programs, for a job that will run; null for a job that is only expanded.</param>
    /// <param name="problems">Receives problems and notes.</param>
    /// <param name="rolesHere">The roles whose workers run in this process, so their programs must be available; null for all.</param>
    public static JobSpec? Read(
        SpecNode root,
        string folder,
        IReadOnlyList<SpecOverride> overrides,
        IReadOnlySet<string>? programs,
        SpecProblems problems,
        IReadOnlySet<RoleName>? rolesHere = null
    ) => Read(root, folder, overrides, programs, new KindCatalog(), problems, rolesHere);

    /// <summary>
    /// Reads a job for a program with custom selectors, rules, optimizers, formats or engines; null if the job has problems.
    /// </summary>
    /// <param name="root">The file's tree.</param>
    /// <param name="folder">The folder that relative paths start from.</param>
    /// <param name="overrides">Values that override those in the file.</param>
    /// <param name="programs">The available programs, for a job that will run; null for a job that is only expanded.</param>
    /// <param name="kinds">The program's custom kinds.</param>
    /// <param name="problems">Receives problems and notes.</param>
    /// <param name="rolesHere">The roles whose workers run in this process, so their programs must be available; null for all.</param>
    /// <param name="encoding">The encoding of each table whose dataset names none.</param>
    public static JobSpec? Read(
        SpecNode root,
        string folder,
        IReadOnlyList<SpecOverride> overrides,
        IReadOnlySet<string>? programs,
        KindCatalog kinds,
        SpecProblems problems,
        IReadOnlySet<RoleName>? rolesHere = null,
        string? encoding = null
    )
    {
        if (root is not SpecMapping file)
        {
            problems.Add(root, $"a job file must be a mapping (key: value), but this is {root.Kind}");
            return null;
        }

        SpecOverrides.Apply(file, overrides, JobKeys.Job, problems);
        Reading.Parameters.Replace(file, problems);
        CsvFormReader.NameEncoding(file, encoding, problems);

        // Workers of other programs may have kinds that are unknown here.
        var known = programs is null || rolesHere is not null ? kinds.AmongOthersExceptTypingErrors() : kinds;
        return Bind(new Fields(file, "job", JobKeys.Job, problems), folder, known, problems) is { } draft
            ? Checks.JobAssembly.Assemble(draft, programs, problems, rolesHere)
            : null;
    }

    private static JobDraft? Bind(Fields job, string folder, KindCatalog kinds, SpecProblems problems)
    {
        var naming = new Naming(problems);
        var title = job.Required("job", "name the job");
        var graph = job.Mapping("topology");
        if (graph is null)
        {
            problems.Add(job["topology"] ?? job.Node, "topology is missing; describe its roles and channels");
        }

        var seed = Seed(job);
        var rounds = job.Mapping("rounds");
        var predicts = Enum.Parse<PredictionKind>(
            job.OneOf("predict", ["class", "number", "input", "classes"]) ?? "class",
            ignoreCase: true
        );
        var reader = new DatasetReader(naming, folder, seed, predicts, kinds, problems)
        {
            HasLoop = OwnModelReader.IsNamedIn(job["model"]),
        };
        var datasets = reader.Read(job.Sequence("datasets"));
        var aggregation = new AggregationReader(problems, kinds);
        var (optimizer, optimizerSpec) = aggregation.Optimizer(job["optimizer"]);
        var model = SettingsReader.Model(job.Mapping("model"), folder, problems);
        var training = TrainingReader.Of(predicts);
        if (model is { IsTrees: true })
        {
            training = TreeSettings.Above(training);
        }

        var draft = new JobDraft
        {
            Root = job.Node,
            Words = Vocabulary.Own,
            Kinds = kinds,
            Title = title?.Text ?? "",
            Name = title is null ? default : new(naming.Loose(title, "job").Value),
            Datasets = datasets.All,
            Evaluation = job.Scalar("evaluation") is { } evaluation ? datasets.Mention(evaluation) : null,
            Optimizer = optimizer,
            OptimizerSpec = optimizerSpec,
            Robust = aggregation.Robust(job["robust"]),
            Privacy = PrivacyReader.Privacy(job.Mapping("privacy"), problems),
            SecureAggregation = PrivacyReader.SecureAggregation(job.Mapping("secureAggregation"), problems),
            Personal = PersonalReader.Read(job.Mapping("personal"), problems),
            Sampler = SamplerReader.Read(job["sampler"], problems),
            SamplerNode = job["sampler"],
            Backend = job.Scalar("backend") is { } backend ? LocatedName.Of(Fields.NormalizeCase(backend, Vocabulary.Own.Backends)) : null,
            Model = model,
            Training = TrainingReader.Training(job.Mapping("training"), training, "training", problems, isWhole: true, kinds: kinds),
            Rounds = SettingsReader.Rounds(rounds, model, problems, predicts),
            QuorumNode = rounds?["quorum"],
            Fleet = FleetReader.Fleet(job.Mapping("fleet"), problems),
            Canoe = CanoeReader.Canoe(job.Mapping("canoe"), folder, problems),
            Seed = seed,
            FavorsRare = job["favorRare"] is null || job.Flag("favorRare"),
        };
        if (graph is null || title is null)
        {
            return null;
        }

        new TopologyReader(draft, naming, datasets, problems).Read(graph);
        return draft;
    }

    private static ulong Seed(Fields job)
    {
        if (job.Scalar("seed") is not { } scalar)
        {
            return 0;
        }

        if (!ulong.TryParse(Fields.Digits(scalar), NumberStyles.None, CultureInfo.InvariantCulture, out var seed))
        {
            job.Wrong(scalar, "seed", "a whole number of at least 0");
        }

        return seed;
    }
}
