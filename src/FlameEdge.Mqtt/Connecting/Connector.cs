using System.Net;
using FlameEdge.Mqtt.Metering;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;
using MQTTnet.Formatter;

namespace FlameEdge.Mqtt.Connecting;

/// <summary>Makes the connections of one client, with the version of MQTT that the broker accepts.</summary>
/// <remarks>Only the time until the broker's CONNACK is limited. After that, only silence ends an attempt.</remarks>
/// <param name="options">The broker and the connection settings.</param>
/// <param name="configure">Makes the options of the n-th connection in a version of MQTT.</param>
/// <param name="create">Makes the n-th connection, not connected yet.</param>
/// <param name="prepare">Runs on a new connection before it counts as connected.</param>
internal sealed partial class Connector(
    string clientId,
    MqttOptions options,
    Func<int, MqttProtocolVersion, ConnectAttempt> configure,
    Func<int, MqttConnection> create,
    Func<MqttConnection, CancellationToken, Task> prepare,
    TimeProvider time,
    ILogger logger
)
{
    // A short timeout, because the next node may be available. If no node answers in time, the line is slow, and later passes wait longer.
    private static readonly TimeSpan s_openInFirstPass = TimeSpan.FromSeconds(2);

    // The timeout grows in so many steps, and then starts again, so that a dead attempt always ends soon.
    private const int TimeoutSteps = 3;

    private readonly HostAddresses _addresses = new(Dns.GetHostAddressesAsync);
    private int _count;
    private int _misses;

    /// <summary>False for a client that uses the address which another client of the program has chosen.</summary>
    public bool Leads { get; init; } = true;

    /// <summary>Completes when the program has left the node of the last connection; null for a client that follows no other.</summary>
    public Task? Left { get; private set; }

    // Another connection of the program may fill a slow line.
    private TimeSpan Timeout => options.ConnectTimeout * (1 + ((_misses - 1) / (options.OtherBrokers.Count + 1) % TimeoutSteps));

    /// <summary>Leaves the present node of a cluster.</summary>
    public void Leave()
    {
        if (Leads && options.IsCluster)
        {
            options.Turn.Move();
        }
    }

    /// <summary>Connects with the version the broker is known to accept, or finds out which one it is.</summary>
    /// <param name="failed">Called with the error of each failed attempt.</param>
    public async Task<MqttConnection> ConnectAsync(Action<Exception> failed, CancellationToken cancellationToken)
    {
        if (_misses++ > 0)
        {
            Leave();
        }

        Left = options.IsCluster && !Leads ? options.Turn.Follow(options.OtherBrokers.Count + 1) : null;
        var connection = await NegotiateAsync(failed, cancellationToken);
        _misses = 0;
        if (Leads)
        {
            options.Turn.Settle();
        }

        return connection;
    }

    private async Task<MqttConnection> NegotiateAsync(Action<Exception> failed, CancellationToken cancellationToken)
    {
        var version = options.Versions.First(options.ProtocolWanted);
        try
        {
            var connection = await ConnectAsync(version, failed, cancellationToken);
            if (version == MqttProtocolVersion.V500)
            {
                options.Versions.TookNew();
            }

            return connection;
        }
        catch (Exception failure) when (ProtocolChoice.MayBeOfVersion(failure, options.ProtocolWanted, version))
        {
            var connection = await ConnectAsync(MqttProtocolVersion.V311, failed, cancellationToken);
            options.Versions.TookOldAfter(failure);
            LogOldVersion(clientId);
            return connection;
        }
    }

    private async Task<MqttConnection> ConnectAsync(
        MqttProtocolVersion version,
        Action<Exception> failed,
        CancellationToken cancellationToken
    )
    {
        var connection = create(++_count);
        using var deadline = new Deadline(Timeout, time, cancellationToken);
        try
        {
            var isFirstPass = options.OtherBrokers.Count > 0 && _misses <= options.OtherBrokers.Count + 1;
            var attempt = configure(connection.Number, version) with { OpenTimeout = isFirstPass ? s_openInFirstPass : null };
            await _addresses.ChooseAsync(attempt.Options, deadline.Token);
            await connection.ConnectAsync(attempt, options, deadline.Token);
            await prepare(connection, cancellationToken);
            connection.EndPreparing();
            NetworkMetrics.Connection("connected");
            return connection;
        }
        catch (Exception exception)
        {
            NetworkMetrics.Connection(exception is MqttRefusedException or CredentialsException ? "refused" : "failed");

            // After a timeout, the library reports a closed connection. Report the timeout instead.
            var timeout = new TimeoutException("no answer", exception);
            var isUnanswered = deadline.IsOver && connection.Answer is null;
            failed(isUnanswered || cancellationToken.IsCancellationRequested ? timeout : exception);
            _addresses.NoteFailure(isUnanswered);
            await connection.DisposeAsync();
            if (isUnanswered)
            {
                throw timeout;
            }

            throw;
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "The broker does not accept MQTT 5 from {Client}: it uses 3.1.1.")]
    private partial void LogOldVersion(string client);
}
