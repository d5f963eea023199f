using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.Client.Devices;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge;

/// <summary>Submits jobs to a fleet, follows them, and watches live devices. The client connects on first use and is thread-safe.</summary>
/// <remarks>
/// Streams continue after the client reconnects to the broker. They end without an exception when the client is disposed. The streams of a
/// host's client also wait for a broker that starts later, and its other calls fail after their timeout.
/// </remarks>
public sealed partial class FlameEdgeClient : IAsyncDisposable
{
    private readonly ClientConnection _connection;
    private readonly TimeProvider _time;
    private readonly CancellationTokenSource _ended = new();

    /// <summary>Creates a client for a broker that needs no login.</summary>
    /// <param name="broker">
    /// The broker's address: <c>mqtt://host:port</c>, or <c>mqtts://host:port</c> for TLS. A cluster has several addresses.
    /// </param>
    /// <exception cref="ArgumentException">The address is invalid.</exception>
    public FlameEdgeClient(string broker = "mqtt://localhost:1883")
        : this(new FlameEdgeClientOptions { Mqtt = { Brokers = BrokersOf(broker) } }) { }

    /// <summary>Creates a client with options, such as a login, a name or another controller.</summary>
    /// <param name="options">The connection settings. Later changes have no effect.</param>
    /// <param name="loggers">The logger factory; null for no logs.</param>
    /// <param name="time">Clock and timers; null for the system's.</param>
    public FlameEdgeClient(FlameEdgeClientOptions options, ILoggerFactory? loggers = null, TimeProvider? time = null)
        : this(Fixed(options), isPatient: false, loggers, time) { }

    /// <summary>Creates a client that asks for its options when it connects.</summary>
    /// <param name="isPatient">True if streams wait for a broker and a controller that start later.</param>
    internal FlameEdgeClient(Func<FlameEdgeClientOptions> options, bool isPatient, ILoggerFactory? loggers, TimeProvider? time)
    {
        _time = time ?? TimeProvider.System;
        _connection = new ClientConnection(options, loggers, _time) { IsPatient = isPatient };
        Bulletin = new ClientBulletin(_connection);
    }

    /// <summary>True while the client is connected to the broker.</summary>
    public bool IsConnected => _connection.IsConnected;

    /// <summary>Gives access to all other messages of agents, controllers and operators, such as the rounds and events of jobs.</summary>
    public IBulletin Bulletin { get; }

    /// <inheritdoc cref="ClientConnection.Fault"/>
    internal string? ConnectFault => _connection.Fault;

    /// <inheritdoc cref="JobParcel.StartFiles"/>
    internal StartFiles StartFiles { get; set; } = StartFiles.OfUser;

    private FlameEdgeClientOptions Options => _connection.Options;

    /// <summary>Submits a job to the controller. A job that is submitted twice runs once.</summary>
    /// <param name="path">A job file, YAML or JSON, or a folder with one.</param>
    /// <param name="withData">True to also send the data files to the agents that learn from them.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <returns>The status of the job after the controller has accepted it.</returns>
    /// <exception cref="TopologyException">The job is invalid, or the controller rejects it.</exception>
    /// <exception cref="JobFailedException">The controller does not answer.</exception>
    /// <exception cref="ChannelException">The broker cannot be reached.</exception>
    public async Task<JobStatus> SubmitAsync(string path, bool withData = false, CancellationToken cancellationToken = default)
    {
        ArgumentException.ThrowIfNullOrEmpty(path);
        var parcel = await Task.Run(() => JobParcel.Read(path, withData), cancellationToken).ConfigureAwait(false);
        var session = await OpenAsync(cancellationToken).ConfigureAwait(false);
        return await JobSubmission.SendAsync(session, parcel with { StartFiles = StartFiles }, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Pauses, resumes, stops or deletes a job, or rolls it back to its previous model.</summary>
    /// <param name="job">Name of the job.</param>
    /// <param name="command">What to do.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <returns>The job's status after the command, for example still stopping. Null if the job is already deleted.</returns>
    /// <exception cref="TopologyException">The controller refuses, for example because it has no such job.</exception>
    /// <exception cref="JobFailedException">The controller does not answer.</exception>
    /// <exception cref="ChannelException">The broker cannot be reached.</exception>
    public async Task<JobStatus?> ControlAsync(string job, JobCommand command, CancellationToken cancellationToken = default)
    {
        var state = command switch
        {
            JobCommand.Pause => "paused",
            JobCommand.Resume => "running",
            JobCommand.Stop => "stopped",
            JobCommand.Delete => "deleted",
            JobCommand.PreviousModel => "previous",
            _ => throw new ArgumentOutOfRangeException(nameof(command), command, "There is no such command"),
        };
        var id = IdOf(job);
        var session = await OpenAsync(cancellationToken).ConfigureAwait(false);
        return await session.AskAsync(id, new DesiredJob { State = state }, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Streams a job's current status, then each change until the job ends.</summary>
    /// <param name="job">Name of the job.</param>
    /// <param name="cancellationToken">Ends the stream. The job continues.</param>
    /// <exception cref="TopologyException">The controller has no such job.</exception>
    /// <exception cref="ChannelException">The broker cannot be reached.</exception>
    public IAsyncEnumerable<JobStatus> WatchJobAsync(string job, CancellationToken cancellationToken = default)
    {
        var id = IdOf(job);
        return StreamAsync(
            (session, token) => JobStates.WatchAsync(session, id, _connection.IsPatient ? _connection.NoteAbsence : null, token),
            cancellationToken
        );
    }

    /// <summary>Fetches a job's current version, or the last checkpoint of a later, unfinished run. Of several groups, the first.</summary>
    /// <param name="job">Name of the job, or of a version such as <c>machines@3fa1c0de</c>.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <returns>The model, which the caller must dispose.</returns>
    /// <exception cref="DatasetException">There is no checkpoint yet.</exception>
    /// <exception cref="ModelMismatchException">
    /// The job's workers did not agree on a data description, so the model has no named columns. Or the model is a Torch module, and
    /// <see cref="FlameEdgeClientOptions.Engines"/> has no engine with it.
    /// </exception>
    /// <exception cref="ChannelException">The broker cannot be reached.</exception>
    public async Task<FlameEdgeModel> FetchModelAsync(string job, CancellationToken cancellationToken = default)
    {
        var (content, version) = await ReadModelAsync(job, JobResults.FetchPredictorAsync, cancellationToken).ConfigureAwait(false);
        return FlameEdgeModel.Of(content.ToArray(), $"the model of '{job}'", version, [.. Options.Engines]);
    }

    /// <summary>Writes the weights of a job with <c>kind: own</c> or <c>torch</c> as a safetensors file.</summary>
    /// <remarks>
    /// The frozen base of an own loop comes from the file that this user has submitted, or from <c>start.safetensors</c> beside
    /// <paramref name="path"/>. Without either, the file has only its hashes, and loads only into a model that has this base.
    /// </remarks>
    /// <param name="job">Name of the job or of a version, as for <see cref="FetchModelAsync"/>.</param>
    /// <param name="path">The file to write or replace.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <exception cref="DatasetException">There is no checkpoint yet.</exception>
    /// <exception cref="ModelMismatchException">The job has another kind of model. Use <see cref="FetchModelAsync"/>.</exception>
    /// <exception cref="ChannelException">The broker cannot be reached.</exception>
    public async Task SaveWeightsAsync(string job, string path, CancellationToken cancellationToken = default)
    {
        ArgumentException.ThrowIfNullOrEmpty(path);
        var weights = await ReadModelAsync(job, JobResults.FetchWeightsAsync, cancellationToken).ConfigureAwait(false);
        _ = StartFiles.Write(path, weights, Path.GetDirectoryName(Path.GetFullPath(path)) ?? "");
    }

    /// <summary>Lists the agents of the fleet, ordered by name.</summary>
    /// <exception cref="ChannelException">The broker cannot be reached.</exception>
    public async Task<IReadOnlyList<AgentStatus>> ListAgentsAsync(CancellationToken cancellationToken = default)
    {
        var session = await OpenAsync(cancellationToken).ConfigureAwait(false);
        return
        [
            .. (await FleetReading.ReadAsync(session, cancellationToken).ConfigureAwait(false)).Select(static agent => new AgentStatus(
                agent.Birth.Agent,
                agent.Condition,
                agent.IsUp,
                agent.IsDrained,
                agent.Birth,
                agent.State
            )),
        ];
    }

    /// <summary>
    /// Streams every monitored device, then each device again when it changes. A slow reader gets the newest state of each device and
    /// misses older states.
    /// </summary>
    /// <exception cref="ChannelException">The broker cannot be reached, or does not let this client read.</exception>
    public IAsyncEnumerable<LiveDevice> WatchAsync(CancellationToken cancellationToken = default) =>
        StreamAsync(
            (session, token) =>
                new Latest<DeviceId, DeviceReading>(static device => device.Id)
                    .WatchAsync(FeedOf(session).WatchAsync, token)
                    .Select(LiveDevice.Of),
            cancellationToken
        );

    /// <summary>
    /// Answers a device's open question. Without a question, the answer labels the device's alarm, or else its last window.
    /// </summary>
    /// <param name="device">The device.</param>
    /// <param name="answer">One of the question's classes, <c>usual</c> or <c>unusual</c>.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <exception cref="ArgumentException">The question has no such class.</exception>
    /// <exception cref="ChannelException">The broker cannot be reached, or the agent uses a cluster and is offline.</exception>
    public Task AnswerAsync(LiveDevice device, string answer, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(device);
        ArgumentException.ThrowIfNullOrWhiteSpace(answer);
        return
            device.Question is { Classes: var classes }
            && answer is not ("usual" or "unusual")
            && !classes.Select(ComposedText.Of).Contains(ComposedText.Of(answer), StringComparer.OrdinalIgnoreCase)
            ? throw new ArgumentException(
                $"'{answer}' is none of the question's classes: {string.Join(", ", classes)}. 'usual' and 'unusual' are answers too",
                nameof(answer)
            )
            : PostAsync(device, LiveKind.Answer, DeviceAnswerText.Answer(device.Question, answer), cancellationToken);
    }

    /// <summary>Sends a command to a device's monitor, such as <c>pause 8h</c>, <c>resume</c> or <c>test</c>.</summary>
    /// <exception cref="ChannelException">The broker cannot be reached, or the agent uses a cluster and is offline.</exception>
    public Task CommandAsync(LiveDevice device, string command, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(device);
        ArgumentException.ThrowIfNullOrWhiteSpace(command);
        return PostAsync(device, LiveKind.Command, command, cancellationToken);
    }

    /// <summary>Labels a period of a device's telemetry within the last 7 days.</summary>
    /// <param name="device">The device.</param>
    /// <param name="from">The start of the period.</param>
    /// <param name="to">The end of the period.</param>
    /// <param name="label">A class of the dataset, <c>usual</c> or <c>unusual</c>.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <exception cref="ArgumentException">The period does not end after it starts.</exception>
    /// <exception cref="ChannelException">The broker cannot be reached, or the agent uses a cluster and is offline.</exception>
    public Task LabelAsync(
        LiveDevice device,
        DateTimeOffset from,
        DateTimeOffset to,
        string label,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentNullException.ThrowIfNull(device);
        ArgumentException.ThrowIfNullOrWhiteSpace(label);
        return from < to
            ? PostAsync(device, LiveKind.Answer, DeviceAnswerText.Label(from, to, label), cancellationToken)
            : throw new ArgumentException("The time must end after it begins", nameof(to));
    }

    /// <summary>
    /// Reads the windows of a device that its agent has stored, oldest first. Returns at most 500 windows, spread over the period.
    /// </summary>
    /// <param name="device">The device.</param>
    /// <param name="span">How far back to read. An agent stores 7 days.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <exception cref="ChannelException">The agent refuses or does not answer, or the broker cannot be reached.</exception>
    public IAsyncEnumerable<LiveWindow> ReadHistoryAsync(LiveDevice device, TimeSpan span, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(device);
        ArgumentOutOfRangeException.ThrowIfLessThan(span, TimeSpan.FromSeconds(1));
        return StreamAsync(
            (session, token) => new DeviceHistory(session.Session.Live, device.Key, Options.Timeout, _time).ReadAsync(span, token),
            cancellationToken
        );
    }

    /// <summary>Ends all streams and disconnects.</summary>
    public async ValueTask DisposeAsync()
    {
        await _ended.CancelAsync().ConfigureAwait(false);
        await _connection.DisposeAsync().ConfigureAwait(false);
    }

    /// <inheritdoc cref="ClientConnection.WaitAsync"/>
    internal Task WaitForBrokerAsync(CancellationToken cancellationToken) => _connection.WaitAsync(cancellationToken);

    /// <summary>Opens the MQTT session itself, for the dashboard.</summary>
    internal ValueTask<Mqtt.MqttSession> OpenSessionAsync(CancellationToken cancellationToken) => _connection.OpenAsync(cancellationToken);

    /// <summary>
    /// Streams the messages of several topics and the controller's configuration, for the dashboard. Also finds retained messages on
    /// brokers that send none for wildcards.
    /// </summary>
    internal IAsyncEnumerable<Bulletin> WatchNoticesAsync(IReadOnlyList<BulletinTopic> topics, CancellationToken cancellationToken) =>
        StreamAsync(
            (session, token) => session.WatchAsync([.. topics, BulletinTopic.OfFleet(session.Controller, BulletinKind.Config)], token),
            cancellationToken
        );

    /// <summary>Reads a brief history, hourly figures, or a history that ends in the past, for the dashboard.</summary>
    internal IAsyncEnumerable<LiveWindow> ReadHistoryAsync(
        LiveDevice device,
        TimeSpan span,
        DateTimeOffset? until,
        bool isBrief,
        bool isHourly,
        CancellationToken cancellationToken,
        Action<LiveWindow>? noteCommon = null
    ) =>
        StreamAsync(
            (session, token) =>
                new DeviceHistory(session.Session.Live, device.Key, Options.Timeout, _time)
                {
                    Until = until,
                    IsBrief = isBrief,
                    IsHourly = isHourly,
                    NoteCommon = noteCommon,
                }.ReadAsync(span, token),
            cancellationToken
        );

    /// <summary>Reads the spectrum of each axis of a device's last burst, for the dashboard.</summary>
    internal IAsyncEnumerable<System.Text.Json.JsonElement> ReadSpectrumAsync(LiveDevice device, CancellationToken cancellationToken) =>
        StreamAsync(
            (session, token) => new DeviceHistory(session.Session.Live, device.Key, Options.Timeout, _time).ReadSpectrumAsync(token),
            cancellationToken
        );

    private static Func<FlameEdgeClientOptions> Fixed(FlameEdgeClientOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        var copy = options.Copy();
        return () => copy;
    }

    private static Mqtt.BrokerList BrokersOf(string broker) =>
        broker switch
        {
            not null when Mqtt.BrokerList.TryParse(broker, out var list) && list.Addresses.Count > 1 => list,
            _ when Uri.TryCreate(broker, UriKind.Absolute, out var address) => new([address]),
            _ => throw new ArgumentException($"'{broker}' is not a broker address. Write it like mqtt://localhost:1883", nameof(broker)),
        };

    private static JobId IdOf(string job)
    {
        ArgumentException.ThrowIfNullOrEmpty(job);
        return SafeName.IsSafe(job)
            ? new(job)
            : throw new ArgumentException($"'{job}' cannot be the name of a job. Use the name in JobStatus.Job", nameof(job));
    }

    private LiveFeed FeedOf(OperatorSession session) =>
        new(session.Session.Live, session.Bulletin, session.Self, static _ => true, _time)
        {
            Finder = new(session.Session, session.Controller),
        };

    private async Task PostAsync(LiveDevice device, LiveKind kind, string text, CancellationToken cancellationToken)
    {
        await CallerThread.LeaveAsync();
        var session = await _connection.OpenAsync(cancellationToken).ConfigureAwait(false);
        var delivery = new RequestDelivery(session.Live, _time);
        await delivery.SendAsync(device.Key.Topic(kind), device.State, text, cancellationToken).ConfigureAwait(false);
    }

    // Each caller gets its own OperatorSession, because a session caches what it has read.
    private async Task<OperatorSession> OpenAsync(CancellationToken cancellationToken)
    {
        await CallerThread.LeaveAsync();
        var session = await _connection.OpenAsync(cancellationToken).ConfigureAwait(false);
        var controller = await _connection.ControllerAsync(session, cancellationToken).ConfigureAwait(false);
        return new(session, controller.Name, Options.Timeout) { Names = OptionNames.Client, Mismatch = controller.Mismatch };
    }

    private async IAsyncEnumerable<T> StreamAsync<T>(
        Func<OperatorSession, CancellationToken, IAsyncEnumerable<T>> watch,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, _ended.Token);
        IAsyncEnumerator<T>? items = null;
        try
        {
            while (await MoveAsync().ConfigureAwait(false))
            {
                yield return items!.Current; // A successful move has created the enumerator, so it is not null.
            }
        }
        finally
        {
            if (items is not null)
            {
                await items.DisposeAsync().ConfigureAwait(false);
            }
        }

        async Task<bool> MoveAsync()
        {
            await CallerThread.LeaveAsync();
            try
            {
                await _connection.WaitAsync(either.Token).ConfigureAwait(false);
                items ??= watch(await OpenAsync(either.Token).ConfigureAwait(false), either.Token).GetAsyncEnumerator(either.Token);
                return await items.MoveNextAsync().ConfigureAwait(false);
            }
            catch (Exception error)
                when (error is OperationCanceledException or ChannelException or ObjectDisposedException
                    && _ended.IsCancellationRequested
                    && !cancellationToken.IsCancellationRequested
                )
            {
                return false;
            }
        }
    }
}
