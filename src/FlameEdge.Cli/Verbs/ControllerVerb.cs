using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Files;
using FlameEdge.Agent.Output;
using FlameEdge.Agent.Verbs;
using FlameEdge.Cli.Metrics;
using FlameEdge.Cli.Operating;
using FlameEdge.Control.Jobs;
using FlameEdge.Hosting;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Renewal;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Cli.Verbs;

/// <summary>
/// <c>controller</c>: runs jobs on a fleet until it is stopped. After a crash or restart, it resumes from its stored state.
/// </summary>
internal static class ControllerVerb
{
    public static Command Create(TimeProvider time)
    {
        var verb = new Command("controller", "Run jobs on a fleet: give workers to agents, watch them, and replace lost ones.");
        var broker = new BrokerArguments(verb);
        var name = new Option<string>("--name")
        {
            Description = "the controller's name, in topics and at the broker",
            DefaultValueFactory = _ => "controller",
            HelpName = "NAME",
        };
        var folder = new Option<string>("--state")
        {
            Description = "folder where the controller keeps its jobs",
            DefaultValueFactory = _ => "controller-state",
            HelpName = "DIR",
        };
        name.Validators.Add(NameOption.Check);
        var policy = new Option<string?>("--policy")
        {
            Description = "the fleet's policy file, which lists its controllers and operators; without it, every sender is accepted",
            HelpName = "FILE",
        };
        var authority = new Option<string?>("--authority")
        {
            Description = "folder of the certificate authority, with its key; the controller then answers requests for certificates",
            HelpName = "DIR",
        };
        var notify = new Option<string?>("--notify-file")
        {
            Description = "file with the address of a webhook; it gets the problems of the fleet, such as lost agents and failed jobs",
            HelpName = "FILE",
        };
        var standby = new Option<bool>("--standby")
        {
            Description = "copy the state of the active controller, and take over when that one is silent for 10 s",
        };
        var takeOver = new Option<bool>("--take-over")
        {
            Description = "if a controller with a newer state is silent for 10 s, discard that state and go on with this one's",
        };
        verb.Add(name);
        verb.Add(standby);
        verb.Add(takeOver);
        verb.Add(folder);
        verb.Add(policy);
        verb.Add(authority);
        verb.Add(notify);
        var format = NotifyFormatOption.AddTo(verb);
        var page = new PageUrlOption(verb);
        var metrics = new MetricsArguments(verb);
        verb.SetAction(
            (parsed, cancellationToken) =>
                RunAsync(
                    broker.Read(parsed),
                    new ControllerOptions
                    {
                        Name = parsed.GetRequiredValue(name),
                        IsStandby = parsed.GetValue(standby),
                        TakeOver = parsed.GetValue(takeOver),
                        State = parsed.GetRequiredValue(folder),
                        Policy = parsed.GetValue(policy),
                        NotifyFile = parsed.GetValue(notify),
                        NotifyFormat = parsed.GetValue(format),
                        Version = $"flame-edge {typeof(ControllerVerb).Assembly.GetName().Version?.ToString(3)}",
                    },
                    parsed.GetValue(authority) is { } path ? new RenewalAuthority(path, time) : null,
                    page.Read(parsed) is { } url and not NotifyKey.Off ? url : null,
                    metrics.Read(parsed),
                    parsed.InvocationConfiguration,
                    time,
                    cancellationToken
                )
        );
        return verb;
    }

    private static async Task<int> RunAsync(
        MqttOptions options,
        ControllerOptions settings,
        RenewalAuthority? authority,
        string? pageUrl,
        MetricsSettings metrics,
        InvocationConfiguration streams,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var name = settings.Name;
        var folder = settings.State;
        PrivateFiles.KeepNewFiles();

        // People want to see when a standby has a copy, and which controller is in charge.
        using var loggers = new Loggers(streams.Error) { MinLevel = settings.IsStandby ? LogLevel.Information : LogLevel.Warning };
        settings.MeasuredAgents = metrics.Agents;

        // Start the metrics server before any connection, so that everything is measured.
        await using var server = metrics.Serve();
        var service = new ControllerService(options, settings, loggers, time) { Authority = authority, PageUrl = pageUrl };
        await service.RunAsync(StartedAsync, streams.Error.WriteLineAsync, cancellationToken);
        return ExitCode.Ok;

        async Task<IAsyncDisposable?> StartedAsync(Controller controller, MqttSession session)
        {
            var at = string.Join(',', options.Brokers.Addresses);
            var watch = WatchCommand.Of(options, name, settings.IsStandby);
            streams.Output.WriteLine($"controller '{name}' at {at}, state in {Path.GetFullPath(folder)}; watch: {watch}");
            await streams.Output.FlushAsync(cancellationToken);
            if (server is null)
            {
                return null;
            }

            var signs = new HostedServiceStatus("the controller", time);
            signs.Connected(() => session.IsConnected);
            (server.IsLive, server.IsReady) = (() => signs.IsLive, () => signs.IsReady);
            return new LoopWatch(controller, signs, time);
        }
    }
}
