using FlameEdge.Agent;
using FlameEdge.Agent.Configuration;
using FlameEdge.Channels;
using FlameEdge.Cli.Searching;
using FlameEdge.Cli.Watching.Fields;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Fields;
using FlameEdge.Telemetry.Finding;

namespace FlameEdge.Cli.Watching;

/// <summary>Adds the sensors that a search finds to the agent's settings, for as long as <c>watch</c> runs.</summary>
/// <param name="kept">The search's filters, and what it has added so far.</param>
/// <param name="agent">The agent's name.</param>
internal sealed class FoundSensors(
    WatchRequest request,
    SearchFile kept,
    GatewayFile file,
    GatewayName agent,
    WatchScreen screen,
    TimeProvider time
) : IAsyncDisposable
{
    // A proposal reads all kept messages again. It follows a new topic within 20 s, and a new field of a known topic within 5 minutes.
    private const int ChecksAfterNews = 2;
    private const int ChecksApart = 30;
    private static readonly TimeSpan s_checkInterval = TimeSpan.FromSeconds(10);

    // The runtime lets several times the kept messages pile up before it frees those that the search has replaced.
    private const int FreedAfterBytes = 4 << 20;

    // The search and the page both change the settings.
    private readonly Lock _gate = new();
    private readonly HashSet<string> _shown = new(StringComparer.Ordinal);
    private volatile SensorSearch? _search;
    private volatile Action<AgentConfiguration>? _changed;

    /// <summary>The last messages of the search.</summary>
    public IReadOnlyList<TopicMessage> Latest() => _search?.Survey.Latest() ?? [];

    /// <summary>Listens, shows the sensors found, and adds them to the settings. A new file is written only after listening.</summary>
    /// <exception cref="ChannelException">The broker cannot be reached, or refuses a filter.</exception>
    public async Task ListenAsync(CancellationToken cancellationToken)
    {
        var search = await CollectAsync(cancellationToken);
        var proposal = search.Propose(file.Exists ? kept.Reserve(file.ReadJson()) : null, kept.Earlier);
        screen.Write(output => ProposalText.Write(proposal, request.Listen, output));
        _shown.UnionWith(proposal.Notes);
        if (!file.Exists)
        {
            file.Create(agent.Text, request.Sensors);
            file.SetName(agent);
        }

        Describe(proposal).ForEach(screen.Line);
        Add(proposal.Datasets);
        screen.Line("Devices that first send later are added while watch runs.");
    }

    /// <summary>Adds further datasets until it is cancelled.</summary>
    /// <param name="changed">Receives the configuration after each addition.</param>
    public async Task AddNewSendersAsync(Action<AgentConfiguration> changed, CancellationToken cancellationToken)
    {
        _changed = changed;
        var senders = -1;
        var freedAt = 0L;
        for (var quiet = 0; ; quiet++)
        {
            try
            {
                if (_search is null)
                {
                    _search = await SensorSearch.StartAsync(
                        request.Mqtt,
                        request.Sensors,
                        kept.Filters,
                        agent.Text,
                        time,
                        cancellationToken
                    );
                    _search.AllowRebirths(request.Rebirth);
                    await Task.Delay(request.Listen, time, cancellationToken);
                }

                quiet = _search.Collected.Changes == senders ? quiet : 0;
                senders = _search.Collected.Changes;
                if (quiet < ChecksAfterNews || quiet % ChecksApart == 0)
                {
                    Search(_search, changed);
                }

                if (_search.Survey.BytesOfLarge - freedAt >= FreedAfterBytes)
                {
                    freedAt = _search.Survey.BytesOfLarge;
                    await MemoryReturn.Shared.MakeRoomAsync();
                }
            }
            catch (Exception error) when (error is TopologyException or StateException or IOException or ChannelException)
            {
                Warn($"new devices are not added at present: {error.Message}");
            }

            await Task.Delay(s_checkInterval, time, cancellationToken);
        }
    }

    /// <summary>Makes the change that a person has asked for, and lists the fields.</summary>
    /// <exception cref="TopologyException">The change is not possible.</exception>
    public FieldList Correct(FieldRequest asked)
    {
        if (_search is not { } search || _changed is not { } changed)
        {
            throw new TopologyException("the search for sensors is not ready; try again in a moment, or read the output of watch");
        }

        lock (_gate)
        {
            // A person may have left a mistake in the file.
            _ = file.Read();
            var choice = new FieldChoice(file, kept, search.Collected);
            if (asked is { Dataset: { } dataset, Field: { } name })
            {
                (Action<string, string> Change, string Done) wanted = asked switch
                {
                    { Shown: { } shown } => ((of, field) => choice.Describe(of, field, shown), "set the name or the unit of"),
                    { IsWatched: true } => (choice.Add, "added"),
                    _ => (choice.LeaveOut, "left out"),
                };
                wanted.Change(dataset, name);
                kept.Write(request.Folder.SearchFile, file.Files);
                changed(file.Read());
                screen.News($"{dataset}: a person has {wanted.Done} {name}");
            }

            return choice.List(agent.Text);
        }
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _search?.DisposeAsync() ?? default;

    private async Task<SensorSearch> CollectAsync(CancellationToken cancellationToken)
    {
        var search = await SensorSearch.StartAsync(request.Mqtt, request.Sensors, kept.Filters, agent.Text, time, cancellationToken);
        _search = search;
        search.AllowRebirths(request.Rebirth);
        screen.Line($"Listening for sensors for {request.Listen.TotalSeconds:0.#} s.");
        await Task.Delay(request.Listen, time, cancellationToken);
        return search;
    }

    private void Search(SensorSearch search, Action<AgentConfiguration> changed)
    {
        lock (_gate)
        {
            AddNew(search.Propose(kept.Reserve(file.ReadJson()), kept.Earlier, isOlder: kept.Described is null), changed);
            search.Collected.WatchedTwice(file.Read().Settings.Telemetry.Sources).Where(_shown.Add).ToList().ForEach(screen.News);
        }
    }

    private void AddNew(Proposal proposal, Action<AgentConfiguration> changed)
    {
        var described = Describe(proposal);
        described.ForEach(screen.News);
        if (proposal.Datasets.Count + described.Count > 0)
        {
            Add(proposal.Datasets);
            changed(file.Read());
        }

        var lines = proposal.Datasets.SelectMany(static dataset =>
            ProposalText.RulesOf(dataset).Prepend($"Added {dataset.Name}: {ShortList.Of(dataset.Devices, most: 1)}")
        );
        lines.Concat(proposal.Notes.Where(_shown.Add)).ToList().ForEach(screen.News);
        if (proposal.LeftOut.Any(static one => one.Why == DatasetList.Full))
        {
            Warn($"new devices are not added, because {DatasetList.Full}; remove some from {file.Path}");
        }
    }

    private List<string> Describe(Proposal proposal)
    {
        try
        {
            return LaterDescriptions
                .Add(proposal, kept, file)
                .ConvertAll(static dataset => $"{dataset} has new names, units, places, rules or an operating point from its senders.");
        }
        catch (TopologyException error)
        {
            Warn($"the descriptions of senders are not used: {error.Message}");
            return [];
        }
    }

    private void Warn(string text)
    {
        if (_shown.Add(text))
        {
            screen.Warn(text);
        }
    }

    private void Add(IReadOnlyList<ProposedDataset> datasets)
    {
        if (datasets.Count > 0)
        {
            file.Add([
                .. datasets.Select(static dataset => ("telemetry", dataset.Telemetry)),
                .. datasets.Select(static dataset => ("monitors", dataset.Monitor)),
            ]);
        }

        kept.Added.AddRange(datasets.Select(static dataset => dataset.Telemetry));
        foreach (var dataset in datasets)
        {
            kept.Described?[dataset.Name] = dataset.Described ?? new([], []);
        }

        kept.Write(request.Folder.SearchFile, file.Files);
    }
}
