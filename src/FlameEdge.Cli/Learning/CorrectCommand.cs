using System.Collections.Concurrent;
using System.Text;
using System.Text.Json;
using FlameEdge.Agent;
using FlameEdge.Channels;
using FlameEdge.Cli.Live;
using FlameEdge.Client.Devices;
using FlameEdge.Client.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Live;
using FlameEdge.Live.Answers;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Learning;

/// <summary>Sends a correction to the gateways of a dataset, and reports what each has done.</summary>
/// <param name="timeout">The longest wait for the gateways.</param>
internal sealed class CorrectCommand(OperatorSession session, string dataset, TextWriter output, TimeSpan timeout)
{
    /// <summary>Renames or removes a class on all gateways.</summary>
    /// <exception cref="TopologyException">No gateway has the dataset, or all that have answered refuse.</exception>
    public async Task<int> ChangeAsync(ClassCommand command, CancellationToken cancellationToken)
    {
        var fleet = new LearningFleet(await FleetReading.ReadAsync(session, cancellationToken), dataset);
        if (fleet.All.Count == 0)
        {
            throw new TopologyException(fleet.Unknown());
        }

        var (_, _, from, to) = command.ChangeAt(0);
        return await SendAsync(
            [.. fleet.All.Select(agent => (new DeviceId(new(agent.Birth.Agent), dataset, LiveTopic.All), agent.IsUp))],
            JsonSerializer.Serialize(command, AnswerJson.Default.ClassCommand),
            LiveKind.Model,
            message =>
                Posted<LiveModel>.Read(message.Payload, LiveJson.Default.LiveModel)?.Value.DatasetClasses?.Contains(from) == false
                    ? $"{from} is {(to is null ? "removed" : $"now {to}")}"
                    : null,
            cancellationToken
        );
    }

    /// <summary>Takes back the last answer about a device.</summary>
    /// <exception cref="TopologyException">The name fits no device or several, or its gateway refuses.</exception>
    public async Task<int> UndoAsync(string name, CancellationToken cancellationToken)
    {
        var all = (await new SelectedAgents(session, "*").NewFeed().WatchAsync(cancellationToken).FirstAsync(cancellationToken))
            .Where(one => one.Id.Dataset == dataset)
            .ToList();
        var meant = all.FindAll(one => one.Name == name || one.Id.Device == name || $"{one.Id.Agent}/{one.Name}" == name);
        if (meant is not [var device])
        {
            var hint = NearestName.Of(name, all.Select(static one => one.Name)) is { } near
                ? $"did you mean '{near}'?"
                : "'flame-edge live' lists them";
            throw new TopologyException(
                meant.Count == 0
                    ? $"--undo: '{dataset}' has no device '{name}'; {hint}"
                    : $"--undo: several gateways have '{name}'; write {meant[0].Id.Agent}/{name}"
            );
        }

        return await SendAsync(
            [(device.Id, !device.IsLost)],
            "undo",
            LiveKind.State,
            message =>
                Posted<LiveState>.Read(message.Payload, LiveJson.Default.LiveState)?.Value is { Answer: { Undone: true } answer } state
                && !all.Exists(one => one.State?.Value.Answer == answer)
                    ? $"the answer {answer.Class} about {state.Device} is taken back"
                    : null,
            cancellationToken
        );
    }

    // doneOf returns the result in words if a message of this kind shows it.
    private async Task<int> SendAsync(
        List<(DeviceId Device, bool IsUp)> targets,
        string text,
        LiveKind kind,
        Func<LiveMessage, string?> doneOf,
        CancellationToken cancellationToken
    )
    {
        var results = new ConcurrentDictionary<AgentId, (bool IsDone, string Text)>();
        await Deadline.TryAsync(
            timeout,
            TimeProvider.System,
            token => Task.WhenAll(ListenAsync(token), PostAsync(token)),
            cancellationToken
        );
        if (!results.IsEmpty && results.Values.All(static result => !result.IsDone))
        {
            throw new TopologyException(string.Join("; ", results.Values.Select(static result => result.Text).Distinct()));
        }

        foreach (var (device, isUp) in targets)
        {
            var missing = isUp
                ? $"no answer within {timeout.TotalSeconds:0.#} s"
                : "is away. The broker keeps the command, by default for 1 h";
            await output.WriteLineAsync(
                $"{device.Agent}: {PlainText.Of(results.GetValueOrDefault(device.Agent).Text ?? missing)}",
                CancellationToken.None
            );
        }

        return !results.IsEmpty && HaveAllAnswered() ? ExitCode.Ok : ExitCode.TimedOut;

        bool HaveAllAnswered() => targets.TrueForAll(target => !target.IsUp || results.ContainsKey(target.Device.Agent));

        Task PostAsync(CancellationToken token) =>
            Task.WhenAll(
                targets.Select(target =>
                    session.Session.Live.PostAsync(target.Device.Topic(LiveKind.Command), Encoding.UTF8.GetBytes(text), token)
                )
            );

        async Task ListenAsync(CancellationToken token)
        {
            await foreach (var message in session.Session.Live.WatchAsync(null, [kind, LiveKind.Refusal], token))
            {
                var isRefusal = message.Topic.Kind == LiveKind.Refusal;
                if (
                    !message.IsRetained
                    && message.Topic.Dataset == dataset
                    && (isRefusal ? RefusalOf(message, text) : doneOf(message)) is { } result
                )
                {
                    results.TryAdd(message.Topic.Agent, (!isRefusal, result));
                }

                if (HaveAllAnswered())
                {
                    return;
                }
            }
        }
    }

    // A refusal quotes the start of its command.
    private static string? RefusalOf(LiveMessage message, string text) =>
        Posted<LiveRefusal>.Read(message.Payload, LiveJson.Default.LiveRefusal)?.Value is { Command: { } command, Why: var why }
        && text.StartsWith(command, StringComparison.Ordinal)
            ? why
            : null;
}
