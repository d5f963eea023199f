using FlameEdge.Agent.Configuration;
using FlameEdge.Cli.Searching;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Operating;
using FlameEdge.Running;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Watching;

/// <summary><c>watch</c>: finds sensors, writes the settings, and runs the agent with its page and a controller.</summary>
/// <param name="parts">The program's engines and roles.</param>
internal sealed class WatchCommand(HostParts parts, WatchRequest request, WatchScreen screen, TimeProvider time)
{
    /// <summary>Runs until cancelled.</summary>
    /// <exception cref="TopologyException">The settings have a mistake.</exception>
    /// <exception cref="ChannelException">The broker cannot be reached for a search.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var file = new GatewayFile(request.Folder, request.Mqtt, parts.Roles.Kinds);
        var known = file.Exists ? file.Read().Settings : null;
        if (request.Notify is { ChangesWebhook: true, Address: null } && known is not { Notify.Count: > 0 })
        {
            throw new TopologyException("there is no webhook for these options yet; add --notify or --notify-file");
        }

        var name = known is null ? await NewNameAsync(cancellationToken) : SameName(known, file);
        var mqtt = WithUser(name);
        var isSearching = request.SearchesAgain || known is not { Telemetry.Sources.Count: > 0 };
        var search = isSearching ? new(request.Filters, []) : SearchFile.Read(request.Folder.SearchFile);
        await using var finds = search is null ? null : new FoundSensors(request with { Mqtt = mqtt }, search, file, name, screen, time);
        if (isSearching && finds is not null)
        {
            await finds.ListenAsync(cancellationToken);
        }

        if (ClientFile.Keep(request.Folder.ClientFile, mqtt) is { } warning)
        {
            screen.Warn(warning);
        }

        var configuration = file.Read();
        screen.Line(
            isSearching ? $"Settings: {file.Path}. The agent's name is {name}." : GoesOn(configuration.Settings, file, finds is not null)
        );
        var notify = new WatchNotify(request.Folder, file, screen, time);
        await notify.KeepAsync(request.Notify, cancellationToken);
        var webhook = notify.SharedWebhook();
        using var agent = new GatewayAgent(parts, file.Read(), screen.Error, time, finds);
        await TaskGroup.RunAsync(
            cancellationToken,
            agent.RunAsync,
            token => new Gateway(request.Folder, mqtt, webhook, screen, time).RunAsync(new(name), request.Page, token),
            token => finds?.AddNewSendersAsync(agent.Change, token) ?? Task.Delay(Timeout.InfiniteTimeSpan, time, token)
        );
    }

    private static string GoesOn(AgentSettings settings, GatewayFile file, bool isAdding) =>
        $"{settings.Name} goes on with {string.Join(", ", settings.Telemetry.Sources.Select(static source => source.Name))}. "
        + $"Settings: {file.Path}. {(isAdding ? "New devices are added." : "--again looks for new devices.")}";

    private string SameName(AgentSettings known, GatewayFile file) =>
        request.Name is null || request.Name == known.Name
            ? known.Name
            : throw new TopologyException(
                $"--name {request.Name}: {file.Path} belongs to the agent '{known.Name}'; leave --name out, or start in another folder"
            );

    private async Task<string> NewNameAsync(CancellationToken cancellationToken)
    {
        var mqtt = WithUser(GatewayName.Choose(request.Name, Environment.MachineName, new Dictionary<string, bool>()));
        await using var session = await Gateway.VisitAsync(mqtt, time, cancellationToken);
        var fleet = await FleetReading.ReadAsync(session, cancellationToken);
        return GatewayName.Choose(
            request.Name,
            Environment.MachineName,
            fleet.ToDictionary(static agent => agent.Birth.Agent, static agent => agent.IsUp, StringComparer.Ordinal)
        );
    }

    // Agent, page and controller share one login. Without a user each would log in under its own name.
    private MqttOptions WithUser(string name)
    {
        var mqtt = request.Mqtt.Copy();
        mqtt.User ??= mqtt.PasswordFile is null ? null : name;
        return mqtt;
    }
}
