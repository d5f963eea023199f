using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Files;
using FlameEdge.Agent.Serving;
using FlameEdge.Agent.Systemd;
using FlameEdge.Cli.Searching;
using FlameEdge.Cli.Watching.Fields;
using FlameEdge.Client.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Running;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Waiting;
using Polly;

namespace FlameEdge.Cli.Watching;

/// <summary><c>watch</c>: finds sensors, writes the settings, and runs the agent with its page and a controller.</summary>
/// <param name="parts">The program's engines and roles.</param>
internal sealed class WatchCommand(HostParts parts, WatchRequest request, WatchScreen screen, TimeProvider time)
{
    private readonly TaskCompletionSource _pageDue = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly FieldReplies _fields = new(request.Folder, screen, time);
    private GatewayName _name = new(string.Empty, IsChosen: false);

    /// <summary>Runs until cancelled.</summary>
    /// <exception cref="TopologyException">The settings have a mistake.</exception>
    /// <exception cref="ChannelException">The broker cannot be reached for a search.</exception>
    /// <exception cref="StateException">Another process uses the folder.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var file = new GatewayFile(request.Folder, request.Mqtt, parts.Roles.Kinds) { Files = new(screen.Warn) };
        var known = file.Exists ? file.Read().Settings : null;
        if (request.Notify is { ChangesWebhook: true, Address: null } && known is not { Notify.Count: > 0 })
        {
            throw new TopologyException("there is no webhook for these options yet; add --notify or --notify-file");
        }

        _name = known is null ? GatewayName.First(request.Name, GatewayName.Machine, request.Mqtt) : SameName(known, file);

        if (request.Waits)
        {
            // From here on, this process creates files that only their owner can read.
            PrivateFiles.KeepNewFiles();
        }

        // Nothing is changed before the lock is held.
        using var held = AgentFolder.Lock(known is null || file.HasMoved ? request.Folder.State : known.State);
        try
        {
            if (file.Repair() is { } damage)
            {
                screen.Warn(damage);
            }

            file.FollowMove();
            if (known is not null && request.Sensors is { } sensors)
            {
                file.SetSensorBroker(sensors);
            }

            await RunAsync(file, held, cancellationToken);
        }
        finally
        {
            held.RemoveIfUnused();
        }
    }

    // After a change of name, everything starts again.
    private async Task RunAsync(GatewayFile file, FolderLock held, CancellationToken cancellationToken)
    {
        var guard = new NameGuard(_name, time);
        await RunAsync(file, file.Exists ? file.Read().Settings : null, held, guard, cancellationToken);
        if (guard.MustYield)
        {
            var next = new WatchCommand(parts, request with { Page = request.Page with { HasNewKey = true } }, screen, time)
            {
                _name = Rename(file),
            };
            await next.RunAsync(file, held, cancellationToken);
        }
    }

    private GatewayName Rename(GatewayFile file)
    {
        // An agent sets its state aside if both its name and its machine are new. This one keeps what it knows of its devices.
        AgentFolder.Adopt(file.Read().Settings);
        var next = GatewayName.Draw(GatewayName.Machine);
        DurableFile.TryDelete(request.Folder.PageSecret);
        file.SetName(next);
        screen.Warn($"another running gateway has the name {_name.Text}, so this one becomes {next.Text}. Its dashboard has a new key");
        return next;
    }

    private async Task RunAsync(
        GatewayFile file,
        AgentSettings? known,
        FolderLock held,
        NameGuard guard,
        CancellationToken cancellationToken
    )
    {
        var systemd = SystemdReporter.OfEnvironment();
        var status = new WatchStatus(request.Folder, systemd, time) { IsRestarting = () => guard.MustYield };
        if (request.Waits)
        {
            PrivateFiles.KeepFolder(known?.State ?? request.Folder.State, known?.DataFolder);
            status.Ready();
            _pageDue.SetResult();
        }

        try
        {
            await TaskGroup.RunAsync(
                cancellationToken,
                token => WatchAsync(file, known, held, guard, status, token),
                token => ServeAsync(status, request.Notify.PageUrl ?? known?.PageUrl, token),
                token => file.Files.RunAsync(time, token),
                _fields.RunAsync
            );
        }
        finally
        {
            status.Stopping();
        }
    }

    private async Task ServeAsync(WatchStatus status, string? url, CancellationToken cancellationToken)
    {
        await _pageDue.Task.WaitAsync(cancellationToken);
        await WatchPage.RunAsync(
            request.Page with
            {
                Url = url,
                SecretFile = request.Folder.PageSecret,
                PeopleFile = request.Page.PeopleFile ?? request.Folder.People,
                WatchFolder = Path.GetFullPath(request.Folder.Root),
            },
            WithUser(),
            screen,
            status,
            cancellationToken
        );
    }

    private async Task WatchAsync(
        GatewayFile file,
        AgentSettings? known,
        FolderLock held,
        NameGuard guard,
        WatchStatus status,
        CancellationToken cancellationToken
    )
    {
        var waiting = request.Waits ? BrokerWait.Of(screen, status, time) : ResiliencePipeline.Empty;
        var mqtt = WithUser();
        if (known is null && request.Name is not null)
        {
            await status.DuringAsync(waiting.ExecuteAsync(RequireFreeNameAsync, cancellationToken).AsTask());
        }

        await (known is not null && _name.IsChosen ? guard.CheckAsync(mqtt, cancellationToken) : Task.CompletedTask);
        if (guard.MustYield)
        {
            return;
        }

        if (known is not null && request.Rebirth is { } isAllowed)
        {
            file.Change(settings => RebirthKey.Set(RebirthKey.DatasetsOf(settings), isAllowed));
        }

        var isSearching = request.SearchesAgain || known is not { Telemetry.Sources.Count: > 0 };
        var search = ApplyFilters(file, isSearching);
        var settled = request with { Mqtt = mqtt, Sensors = known?.SensorBroker ?? request.Sensors };
        await using var finds = search is not null ? new FoundSensors(settled, search, file, _name, screen, time) : null;
        _fields.Search = finds;
        if (isSearching && finds is not null)
        {
            status.Status("listening for sensors");
            var listening = waiting.ExecuteAsync(token => new(finds.ListenAsync(token)), cancellationToken);
            await status.DuringAsync(listening.AsTask());
        }

        if (ClientFile.Keep(request.Folder.ClientFile, mqtt, file.Files) is { } warning)
        {
            screen.Warn(warning);
        }

        screen.Line(
            isSearching
                ? $"Settings: {file.Path}. The agent's name is {_name.Text}."
                : GoesOn(file.Read().Settings, file, finds is not null)
        );
        var notify = new WatchNotify(request.Folder, file, screen, time);
        await status.DuringAsync(notify.KeepAsync(request.Notify, cancellationToken));
        var gateway = new Gateway(request.Folder, mqtt, notify.SharedWebhook(), screen, time);
        var configuration = file.Read();

        // A drop-in, or a person during the search, may have named another state.
        var state = configuration.Settings.State;
        using var other = Path.GetFullPath(AgentFolder.OwnIn(state)) == held.Folder ? null : AgentFolder.Lock(state);
        using var agent = new GatewayAgent(parts, configuration, other ?? held, screen.Error, time, status, finds);
        file.KeepAsGood();
        _pageDue.TrySetResult();
        await TaskGroup.RunAsync(
            cancellationToken,
            agent.RunAsync,
            token => gateway.RunAsync(new(_name.Text), state, guard, token),
            token => finds?.AddNewSendersAsync(Change, token) ?? Task.Delay(Timeout.InfiniteTimeSpan, time, token)
        );

        void Change(AgentConfiguration changed)
        {
            agent.Change(changed);
            file.KeepAsGood();
        }
    }

    private SearchFile? ApplyFilters(GatewayFile file, bool isSearching)
    {
        var search = SearchOf(isSearching, file.Exists);
        if (file.Exists)
        {
            WatchFilters.Apply(file, request.Filters).ForEach(screen.Line);
        }

        if (!isSearching && request.Filters.Count > 0)
        {
            search?.Write(request.Folder.SearchFile, file.Files);
        }

        return search;
    }

    // A start without a filter keeps the last ones.
    private SearchFile? SearchOf(bool isSearching, bool isKnown) =>
        (
            !isKnown ? new([], [])
            : isSearching ? SearchFile.Anew(request.Folder.SearchFile)
            : LastSearch()
        )
            is { } kept
            ? kept with
            {
                Filters = request.Filters.Count > 0 ? request.Filters : kept.Filters,
            }
            : null;

    private SearchFile? LastSearch()
    {
        try
        {
            return SearchFile.Read(request.Folder.SearchFile);
        }
        catch (TopologyException error)
        {
            screen.Warn($"new devices are not added, because {error.Message}");
            return null;
        }
    }

    private static string GoesOn(AgentSettings settings, GatewayFile file, bool isAdding) =>
        $"{settings.Name} goes on with {string.Join(", ", WatchedIn(settings).DefaultIfEmpty("no dataset"))}. "
        + $"Settings: {file.Path}. {(isAdding ? "New devices are added." : "--again looks for new devices.")}";

    private static IEnumerable<string> WatchedIn(AgentSettings settings) =>
        settings.Telemetry.Sources.Where(static source => !new TopicScope(source).IsEmpty).Select(static source => source.Name);

    private GatewayName SameName(AgentSettings known, GatewayFile file) =>
        request.Name is null ? GatewayName.Stored(known.Name, request.Folder, file.Files, request.Mqtt)
        : request.Name == known.Name ? new(known.Name, IsChosen: false)
        : throw new TopologyException(
            $"--name {request.Name}: {file.Path} belongs to the agent '{known.Name}'; leave --name out, or start in another folder"
        );

    private async ValueTask RequireFreeNameAsync(CancellationToken cancellationToken)
    {
        try
        {
            await using var session = await Gateway.VisitAsync(WithUser(), time, cancellationToken);
            await GatewayName.RequireFreeAsync(_name.Text, session, cancellationToken);
        }
        catch (ChannelException error) when (request.Sensors is not null && BrokerWait.IsMissing(error))
        {
            screen.Warn($"watch starts without the fleet, and cannot check that the name {_name.Text} is free: {error.Message}");
        }
    }

    // Agent, page and controller share one login. Without a user each would log in under its own name.
    private MqttOptions WithUser()
    {
        var mqtt = request.Mqtt.Copy();
        mqtt.User ??= mqtt.PasswordFile is null ? null : _name.Text;
        return mqtt;
    }
}
