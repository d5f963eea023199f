using FlameEdge.Agent;
using FlameEdge.Agent.Configuration;
using FlameEdge.Cli.Searching;
using FlameEdge.Cli.Verbs;
using FlameEdge.Cli.Watching;
using FlameEdge.Client.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Service;

/// <summary>Tries the options of <c>service install</c> before anything on the machine changes.</summary>
internal sealed class ServiceChecks(ServiceSettings stored, WatchScreen screen, TimeProvider time)
{
    private const int LowestPort = 1024;

    /// <summary>Returns the request with a fixed port and user, so that the page's address lasts.</summary>
    /// <param name="known">The agent that the service goes on with; null for a new one.</param>
    /// <param name="isRunning">True if the service runs, and holds its port.</param>
    /// <exception cref="FlameEdgeException">An option cannot work.</exception>
    public async Task<WatchRequest> CompleteAsync(
        WatchRequest request,
        AgentSettings? known,
        bool isRunning,
        CancellationToken cancellationToken
    )
    {
        if (ProblemOf(request, known) is { } problem)
        {
            throw new TopologyException(problem);
        }

        var mqtt = request.Mqtt.Copy();
        mqtt.User ??= mqtt.PasswordFile is null ? null : known?.Name ?? request.Name ?? SafeName.From(Environment.MachineName);
        var warning = await TryBrokerAsync(mqtt, request, known?.Name, cancellationToken);
        var page = stored.Complete(request.Page);
        var port = page.Port ?? stored.Port ?? Enumerable.Range(WatchPage.UsualPort, 100).FirstOrDefault(WatchPage.IsFree);
        var opened = await TryPageAsync(page with { Port = isRunning && port == stored.Port ? 0 : port }, mqtt, cancellationToken);
        if (warning is not null)
        {
            screen.Warn($"the service will wait for the broker: {warning}");
        }

        return request with
        {
            Mqtt = mqtt,
            Sensors = request.Sensors ?? known?.SensorBroker,

            // The settings of a known agent have its name, and watch may replace a name that it has chosen.
            Name = known is null ? request.Name ?? stored.Name : null,
            Page = page with { Port = port == 0 ? opened : port },
        };
    }

    // Starts the page, and returns its port.
    private static async Task<int> TryPageAsync(PageSettings page, MqttOptions mqtt, CancellationToken cancellationToken)
    {
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        await using var errors = new StringWriter();
        int? port = null;
        var code = await ViewProgram.RunAsync(page.For(mqtt), new() { Error = TextWriter.Synchronized(errors) }, Shown, stopping.Token);
        cancellationToken.ThrowIfCancellationRequested();
        var why = errors.ToString().Trim().Split('\n')[^1];
        return port
            ?? throw (
                code == ExitCode.PortInUse
                    ? new ChannelException($"{why.TrimEnd('.')}. Choose another --port or --address.") { Fault = ChannelFault.PortInUse }
                    : new TopologyException(why)
            );

        string? Shown(string line)
        {
            if (WatchPage.IsAddress(line))
            {
                port = new Uri(line).Port;
                stopping.Cancel();
            }

            return null;
        }
    }

    private string? ProblemOf(WatchRequest request, AgentSettings? known) =>
        request switch
        {
            { Page.Port: > 0 and < LowestPort } =>
                $"--port {request.Page.Port}: the service has no right to ports below {LowestPort}; choose a higher one",
            { Name: { } name } when known is not null && name != known.Name =>
                $"--name {name}: the state belongs to the agent '{known.Name}'; leave --name out",
            { Notify: { ChangesWebhook: true, Address: null } } when !stored.HasWebhook && known is not { Notify.Count: > 0 } =>
                "there is no webhook for these options yet; add --notify or --notify-file",
            _ when request.Filters.Any(static filter => filter.Contains('"', StringComparison.Ordinal)) =>
                "a filter of the service cannot contain a quotation mark; write + for that level",
            _ => null,
        };

    // Returns why the broker is missing, or null.
    private async Task<string?> TryBrokerAsync(MqttOptions mqtt, WatchRequest request, string? known, CancellationToken cancellationToken)
    {
        try
        {
            await using var session = await Gateway.VisitAsync(mqtt, time, cancellationToken);
            if (known is null)
            {
                await (request.Name is { } given ? GatewayName.RequireFreeAsync(given, session, cancellationToken) : Task.CompletedTask);
                var name = GatewayName.First(request.Name, Environment.MachineName, mqtt).Text;
                await using var search = await SensorSearch.StartAsync(
                    mqtt,
                    request.Sensors,
                    request.Filters,
                    name,
                    time,
                    cancellationToken
                );
            }
            else if (request.Sensors is { } sensors)
            {
                await using var listener = await TopicListener.ConnectAsync(sensors, known, time, cancellationToken);
            }

            return null;
        }
        catch (ChannelException error) when (BrokerWait.IsMissing(error))
        {
            return error.Message;
        }
    }
}
