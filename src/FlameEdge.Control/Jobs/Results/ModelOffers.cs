using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>Decides which version of a job each agent gets for its monitors.</summary>
internal sealed class ModelOffers(FleetView fleet, MonitorReports reports, IReadOnlyDictionary<string, JobLife> jobs)
{
    /// <summary>A full task still has room for these withdrawn versions of each model.</summary>
    public const int MinWithdrawn = 4;

    /// <summary>The agents that use each job's models.</summary>
    public ILookup<string, string> Users() =>
        Uses().Select(static use => (use.Name.Job, use.Agent.Name)).Distinct().ToLookup(static use => use.Job, static use => use.Name);

    /// <summary>The agents that use each result's newest model. Agents that pin a version try no newer one.</summary>
    public ILookup<ResultRecord, string> Followers() =>
        (
            from use in Uses()
            where use.Name.Version is null
            let results = ResultsFor(use.Agent, use.Name.Job)
            where results.Count == 1
            select (Result: results[0], use.Agent.Name)
        )
            .Distinct()
            .ToLookup(static use => use.Result, static use => use.Name);

    /// <summary>The jobs whose newest model an agent uses.</summary>
    public HashSet<string> FollowedJobs() => [.. Uses().Where(static use => use.Name.Version is null).Select(static use => use.Name.Job)];

    /// <summary>True if an agent names this version.</summary>
    public bool IsPinned(string job, StoredVersion version) =>
        Uses().Any(use => use.Name.Job == job && use.Name.Version is not null && version.Has(use.Name));

    /// <summary>True if the controller has the file of this version.</summary>
    public bool Keeps(LearnedModelName name) => PinnedOf(name) is not null;

    /// <summary>The name of the version that an agent's monitors should use; null if it names a version itself, or there is none.</summary>
    public string? CurrentOf(SeenAgent agent, string job) =>
        NamesOf(agent).Contains(new(job)) && ResultsFor(agent, job) is [var result] ? AcceptedFor(agent, job, result)?.NameIn(job) : null;

    /// <summary>True if an agent follows a job whose versions for it were all withdrawn or refused.</summary>
    public bool HasNoneLeft(SeenAgent agent, string job) =>
        NamesOf(agent).Contains(new(job)) && ResultsFor(agent, job) is [{ Newest: null }];

    /// <summary>Adds the agent's models to its task, and the versions that it must leave at once.</summary>
    public AgentTask AddTo(AgentTask task, SeenAgent agent)
    {
        if (agent.Birth?.Uses is null)
        {
            return task;
        }

        var models = new SortedDictionary<string, string>(StringComparer.Ordinal);
        var currents = new SortedDictionary<string, string>(StringComparer.Ordinal);
        var refusals = new SortedDictionary<string, string>(StringComparer.Ordinal);
        var givenUp = new SortedDictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal);
        List<(int Age, string Model)> left = [];
        foreach (var name in NamesOf(agent))
        {
            var results = ResultsFor(agent, name.Job);
            left.AddRange(LeftOf(name.Job, results));
            if (results is [{ GivenUp: { } classes }])
            {
                givenUp[name.Job] = classes;
            }

            var current = name.Version is null && results is [var own] ? AcceptedFor(agent, name.Job, own)?.Predictor : null;
            var tried = name.Version is null ? TriedBy(agent, results) : null;
            if ((PinnedOf(name) ?? tried ?? current) is { } model)
            {
                models[name.ToString()] = model;
                if (tried is not null && current is not null)
                {
                    currents[name.ToString()] = current;
                }
            }
            else if (name.Version is null && Refusal(name.Job, results) is { } why)
            {
                refusals[name.ToString()] = why;
            }

            // A monitor keeps the model of a deleted job until the new job has had one.
            if (models.ContainsKey(name.ToString()) || HasHadModel(name.Job))
            {
                left.AddRange(DroppedOf(name.Job).Index());
            }
        }

        // A full task cuts the list, so the versions that the monitors still have come first.
        var held = reports.Of(agent).SelectMany(static report => new[] { report.Value.Used(), report.Value.Trial?.Model }).ToList();
        bool IsHeld(string model) => held.Exists(name => name?.EndsWith($"@{model}", StringComparison.Ordinal) == true);
        var withdrawn = left.OrderBy(static one => one.Age).Select(static one => LearnedModelName.VersionOf(one.Model)).Distinct().ToList();
        return task with
        {
            Models = models.Count > 0 ? models : null,
            CurrentModels = currents.Count > 0 ? currents : null,
            RefusedModels = refusals.Count > 0 ? refusals : null,
            GivenUp = givenUp.Count > 0 ? givenUp : null,
            Withdrawn = withdrawn.Skip(MinWithdrawn).Any(IsHeld) ? [.. withdrawn.OrderByDescending(IsHeld)] : withdrawn,
        };
    }

    private static IEnumerable<LearnedModelName> NamesOf(SeenAgent agent) =>
        (agent.Birth?.Uses ?? []).Take(LearnedModelName.Most).Select(LearnedModelName.Read).OfType<LearnedModelName>();

    private static bool HasLabel(SeenAgent agent, ResultRecord result) =>
        agent.Birth?.Labels.Any(label => (result.Label ?? label.Key) == label.Key && SafeName.From(label.Value) == result.Group) == true;

    private static string? TriedBy(SeenAgent agent, List<ResultRecord> results) =>
        results is [{ OnTrial: { Trial: { } trial } version }] && trial.Agents.Contains(agent.Name) ? version.Predictor : null;

    private IEnumerable<(SeenAgent Agent, LearnedModelName Name)> Uses() =>
        fleet.Agents.Where(static agent => agent.Birth?.Uses is not null).SelectMany(NamesOf, static (agent, name) => (agent, name));

    private List<ResultRecord> ResultsOf(string job) => jobs.GetValueOrDefault(job)?.Record.Results ?? [];

    private IEnumerable<string> DroppedOf(string job) =>
        (jobs.GetValueOrDefault(job)?.Record.Dropped ?? []).Where(dropped =>
            !ResultsOf(job)
                .Exists(result =>
                    result.Versions.Exists(one => one.IsUsable && one.Predictor?.StartsWith(dropped, StringComparison.Ordinal) == true)
                )
        );

    private bool HasHadModel(string job) =>
        ResultsOf(job).Exists(static result => result.Offered is not null || result.Find(VersionState.Withdrawn) is not null);

    // After a change of the graph, the newest accepted version can belong to another result.
    private StoredVersion? AcceptedFor(SeenAgent agent, string job, ResultRecord own) =>
        Serving(agent, job).Where(own.Overlaps).Prepend(own).Select(static result => result.Offered).MaxBy(static one => one?.Serial);

    // A monitor may still have the model of a former graph or group. Its own results come first, because a full task cuts the list.
    private IEnumerable<(int Age, string Model)> LeftOf(string job, List<ResultRecord> own)
    {
        var others =
            from result in ResultsOf(job).Except(own)
            from left in result.Left.Index()
            where !own.Exists(one => one.Versions.Exists(version => version.IsUsable && version.Predictor == left.Item))
            orderby left.Index
            select left.Item;
        return own.SelectMany(static result => result.Left).Concat(others).Index();
    }

    // If the job's graph has changed, the later run counts.
    private List<ResultRecord> ResultsFor(SeenAgent agent, string job)
    {
        var own = Serving(agent, job);
        var serial = own.Max(static result => result.Newest?.Serial);
        return own.FindAll(result => result.Newest?.Serial == serial);
    }

    // An agent belongs to the group of its data, or else of its label.
    private List<ResultRecord> Serving(SeenAgent agent, string job)
    {
        var all = ResultsOf(job).FindAll(static result => result.Versions.Exists(static one => one.State != VersionState.Unfinished));
        if (all.Count < 2)
        {
            return all;
        }

        bool HasData(ResultRecord result) => result.Agents?.Contains(agent.Name) == true;
        var hasData = all.Exists(HasData);
        return all.FindAll(result => result.Group is null || (hasData ? HasData(result) : HasLabel(agent, result)));
    }

    private string? PinnedOf(LearnedModelName name) =>
        name.Version is null
            ? null
            : ResultsOf(name.Job).SelectMany(static result => result.Versions).FirstOrDefault(version => version.Has(name))?.Predictor;

    private string? Refusal(string job, List<ResultRecord> results) =>
        results switch
        {
            [{ Current.IsMade: true }] => "the job's model has no predictor; job show --out says why",
            [] when ResultsOf(job).Exists(static result => result.Newest is not null) =>
                "each group has its own model, and this gateway is in none; give it a group's tag, or name a version",
            [_, _, ..] => "each group has its own model, and this gateway is in several; name a version",
            _ => null,
        };
}
