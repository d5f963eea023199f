using System.Runtime.CompilerServices;
using FlameEdge.Agent.Configuration;
using FlameEdge.Diagnostics;
using FlameEdge.Hosting;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Feeding;

/// <summary>Connects the code of a host with its first agent: readings go in, and alarms come out. Thread-safe after the start.</summary>
internal sealed class ReadingFeed(HostedParts parts) : IStartChecked
{
    private const string NoAgent = "AddReadings needs an agent in this host; call AddAgent";

    // A program that waits for the agent before it starts its host would otherwise wait for ever.
    private static readonly TimeSpan s_longestStart = TimeSpan.FromSeconds(30);

    private readonly List<ReadingDataset> _datasets = [];
    private readonly TaskCompletionSource<FedAgent> _opened = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private string[] _withoutFields = [];
    private FoundFields _found = new(NullLogger.Instance);

    /// <summary>The agent that gets the readings; null if the host has none.</summary>
    public AgentRecipe? Agent => parts.Checked.OfType<AgentRecipe>().FirstOrDefault();

    /// <summary>The datasets as items of the list <c>telemetry</c>.</summary>
    public SpecNode[] Items => [.. _datasets.Select(static dataset => dataset.Item)];

    public LocalAlarms Alarms { get; } = new();

    private ServiceLife Life => Agent?.Life ?? throw new InvalidOperationException(NoAgent);

    public bool Has(string dataset) => _datasets.Exists(one => one.Name == dataset);

    /// <exception cref="ArgumentException">The name is taken.</exception>
    public void Add(ReadingDataset dataset) =>
        _datasets.Add(
            Has(dataset.Name)
                ? throw new ArgumentException($"'{dataset.Name}' cannot name a dataset: it is taken", nameof(dataset))
                : dataset
        );

    /// <summary>Gives the datasets without fields those that their monitors name, so that the monitors can start.</summary>
    public AgentConfiguration Complete(AgentConfiguration configuration)
    {
        var sources = configuration.Settings.Telemetry.Sources;
        _withoutFields = [.. sources.Where(static one => one.Fields is [ReadingFields.Unknown]).Select(static one => one.Name)];
        return _withoutFields.Aggregate(configuration, static (whole, name) => ReadingFields.NamedBy(whole.Settings, name).In(whole, name));
    }

    /// <inheritdoc cref="FoundFields.Restore"/>
    public AgentConfiguration Restore(AgentConfiguration configuration)
    {
        _found = new(parts.Services.GetService<ILogger<FlameEdgeReadings>>() ?? NullLogger<FlameEdgeReadings>.Instance);
        return _found.Restore(configuration, _withoutFields);
    }

    /// <summary>Lets the writers begin.</summary>
    public void Open(FedAgent agent) => _opened.SetResult(agent);

    /// <inheritdoc/>
    public IEnumerable<string> Faults() => Agent is null ? [NoAgent] : [];

    /// <inheritdoc/>
    public IEnumerable<string> Warnings() =>
        Agent?.Read().Settings is not { } settings
            ? []
            : from source in settings.Telemetry.Sources
            where source.IsFedByProgram && !source.Label.IsGiven && settings.Monitors.Monitors.All(one => one.Dataset != source.Name)
            select $"The readings of '{source.Name}' raise no alarms and give no rows. Call AddMonitor, or set a Label in AddReadings.";

    /// <inheritdoc/>
    public IEnumerable<(string What, string Value)> Claims() => [];

    /// <summary>Writes a reading, and waits until the agent has taken it.</summary>
    public async Task WriteAsync(string dataset, ProgramReading reading, TimeProvider time, CancellationToken cancellationToken)
    {
        if (!Has(dataset))
        {
            var known = string.Join(", ", _datasets.Select(static one => one.Name));
            throw new ArgumentException($"AddReadings has added no dataset '{dataset}'. It has added {known}", nameof(dataset));
        }

        reading.Check(time.GetUtcNow());
        await CallerThread.LeaveAsync();
        if (await HasOpenedAsync(_opened.Task, time, cancellationToken))
        {
            var agent = await _opened.Task;
            await _found.TakeAsync(dataset, reading, agent, Life.Ended, cancellationToken);
            if (await agent.Intake.TryTakeAsync(dataset, reading, agent.Stopping, cancellationToken))
            {
                return;
            }
        }

        // A background service that is cancelled while its host stops has not failed.
        await RequireNoFailureAsync(cancellationToken);
        throw new OperationCanceledException("The agent has stopped, so it has not taken the reading.");
    }

    /// <inheritdoc cref="LocalAlarms.WatchAsync"/>
    public async IAsyncEnumerable<AlarmChange> WatchAlarmsAsync(
        DateTimeOffset? since,
        TimeProvider time,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await CallerThread.LeaveAsync();
        if (await HasOpenedAsync(Alarms.Opened, time, cancellationToken))
        {
            var changes = Alarms.WatchAsync(since, Has, time, cancellationToken).GetAsyncEnumerator(cancellationToken);
            await using var disposal = changes.ConfigureAwait(false);
            while (await MoveAsync(changes).ConfigureAwait(false))
            {
                yield return changes.Current;
            }
        }

        await RequireNoFailureAsync(cancellationToken).ConfigureAwait(false);
    }

    // Each step of a stream begins on the reader's thread.
    private static async Task<bool> MoveAsync(IAsyncEnumerator<AlarmChange> changes)
    {
        await CallerThread.LeaveAsync();
        return await changes.MoveNextAsync();
    }

    // Returns false if the agent ends before it opens.
    private async ValueTask<bool> HasOpenedAsync(Task opened, TimeProvider time, CancellationToken cancellationToken)
    {
        if (opened.IsCompleted)
        {
            return true;
        }

        if (!await Deadline.TryAsync(s_longestStart, time, Task.WhenAny(Life.Started, Life.Ended).WaitAsync, cancellationToken))
        {
            throw new InvalidOperationException(
                $"The host has not started its agent within {s_longestStart.TotalSeconds} s. "
                    + "Start the host first, or use FlameEdgeReadings in a BackgroundService"
            );
        }

        await Task.WhenAny(opened, Life.Ended).WaitAsync(cancellationToken);
        return opened.IsCompleted;
    }

    private async Task RequireNoFailureAsync(CancellationToken cancellationToken)
    {
        if (await Life.Ended.WaitAsync(cancellationToken).ConfigureAwait(false) is { } failure)
        {
            throw new InvalidOperationException($"The agent has failed: {failure.Message}", failure);
        }
    }
}
