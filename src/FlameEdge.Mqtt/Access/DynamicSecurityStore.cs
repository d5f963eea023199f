using System.Buffers;
using System.Text;
using System.Text.Json;
using System.Threading.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Connecting;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using MQTTnet;
using MQTTnet.Formatter;
using MQTTnet.Protocol;

namespace FlameEdge.Mqtt.Access;

/// <summary>The rights in mosquitto's dynamic security plugin.</summary>
internal sealed class DynamicSecurityStore : IAccessStore
{
    // About 250 KB of commands for jobs of usual size. Brokers limit the size of a packet.
    private const int UsersPerCommand = 20;

    private const int RolesPerAnswer = 50;

    private readonly Channel<byte[]> _answers = Queues.DropNewest<byte[]>(1, "broker answers");
    private readonly MqttConnection _connection;
    private readonly MqttOptions _options;
    private readonly string _administrator;

    private DynamicSecurityStore(MqttOptions options, string administrator)
    {
        _options = options;
        _administrator = administrator;
        _connection = new MqttConnection(
            1,
            message => _answers.Writer.TryWrite(message.Payload.ToArray()),
            static () => { },
            new MqttTrafficCounter()
        );
    }

    public string Notice => "mosquitto disconnects the clients whose rights change; FlameEdge's programs connect again by themselves";

    /// <summary>Connects as an administrator of the plugin.</summary>
    /// <exception cref="ChannelException">The broker cannot be reached or refuses the administrator.</exception>
    public static async Task<DynamicSecurityStore> ConnectAsync(
        MqttOptions options,
        string administrator,
        CancellationToken cancellationToken
    )
    {
        var store = new DynamicSecurityStore(options, administrator);
        try
        {
            await store.GuardAsync(
                async () =>
                {
                    var version = options.Protocol == "3.1.1" ? MqttProtocolVersion.V311 : MqttProtocolVersion.V500;
                    var attempt = new ClientOptionsBuilder(options, new AgentId(administrator), TimeProvider.System).Passing(
                        $"{administrator}-acl",
                        version
                    );
                    await store._connection.ConnectAsync(attempt, options, cancellationToken);
                    await store._connection.SubscribeAsync([DynamicSecurityAccess.AnswerTopic], cancellationToken);
                    return true;
                },
                cancellationToken
            );
            return store;
        }
        catch
        {
            await store._connection.DisposeAsync();
            throw;
        }
    }

    public async Task<IReadOnlyList<HeldAccess>> ReadAsync(AccessList list, CancellationToken cancellationToken)
    {
        var clients = (await ListAsync("listClients", "clients", cancellationToken)).ToDictionary(
            DynamicSecurityReading.NameOfClient,
            StringComparer.Ordinal
        );
        var groups = await ListAsync("listGroups", "groups", cancellationToken);
        var roles = await ListAsync("listRoles", "roles", cancellationToken);
        var shared = DynamicSecurityReading.SharedRoles(clients.Values, groups);
        return
        [
            .. roles
                .Select(role => DynamicSecurityReading.Of(role, clients, shared))
                .OfType<HeldAccess>()
                .Where(user => list.Find(user.Access.User) is not null || IsOfFleet(user.Access)),
        ];
    }

    public async Task<IReadOnlyList<string>> GiveAsync(IReadOnlyList<UserAccess> users, CancellationToken cancellationToken)
    {
        if (users.Any(user => user.User == _administrator))
        {
            throw new TopologyException(
                $"'{_administrator}' administers the broker and would lose that right: choose other names for agents, controllers and operators"
            );
        }

        List<string> refusals = [];
        foreach (var part in users.Chunk(UsersPerCommand))
        {
            // "already exists" is harmless, because the following command updates the item.
            refusals.AddRange(
                DynamicSecurityReading.Refusals(
                    await AskAsync(new DynamicSecurityAccess().Write(new AccessList(part)), cancellationToken),
                    "already exists"
                )
            );
        }

        return refusals;
    }

    public async Task<IReadOnlyList<string>> DeleteAsync(IReadOnlyList<string> users, CancellationToken cancellationToken)
    {
        List<string> refusals = [];
        foreach (var part in users.Chunk(UsersPerCommand))
        {
            refusals.AddRange(
                DynamicSecurityReading.Refusals(await AskAsync(DynamicSecurityAccess.Deletion(part), cancellationToken), "not found")
            );
        }

        return refusals;
    }

    public async ValueTask DisposeAsync()
    {
        await _connection.CloseAsync(_options.ConnectTimeout);
        await _connection.DisposeAsync();
    }

    /// <summary>True if the user belongs to this fleet. Several fleets may share a broker, each with its own prefix.</summary>
    private bool IsOfFleet(UserAccess access) => access.Write.Contains(new TopicScheme(_options.Prefix).Alive(new AgentId(access.User)));

    private async Task<List<JsonElement>> ListAsync(string command, string items, CancellationToken cancellationToken)
    {
        List<JsonElement> all = [];
        while (true)
        {
            var answer = await AskAsync(
                $$"""{"commands":[{"command":"{{command}}","verbose":true,"count":{{RolesPerAnswer}},"offset":{{all.Count}}}]}""",
                cancellationToken
            );
            var page = DynamicSecurityReading.Page(answer, items);
            all.AddRange(page);
            if (page.Count < RolesPerAnswer)
            {
                return all;
            }
        }
    }

    private Task<byte[]> AskAsync(string commands, CancellationToken cancellationToken) =>
        GuardAsync(
            async () =>
            {
                await _connection.PublishAsync(
                    new MqttApplicationMessage
                    {
                        Topic = DynamicSecurityAccess.CommandTopic,
                        Payload = new(Encoding.UTF8.GetBytes(commands)),
                        QualityOfServiceLevel = MqttQualityOfServiceLevel.AtLeastOnce,
                    }
                );
                return await _answers
                    .Reader.ReadAsync(cancellationToken)
                    .AsTask()
                    .WaitAsync(_options.StartTimeout, TimeProvider.System, cancellationToken);
            },
            cancellationToken
        );

    private async Task<T> GuardAsync<T>(Func<Task<T>> step, CancellationToken cancellationToken)
    {
        try
        {
            return await step();
        }
        catch (TimeoutException exception)
        {
            throw new ChannelException(
                $"the broker at {_options.Host}:{_options.Port} does not answer on {DynamicSecurityAccess.CommandTopic}; "
                    + "load the dynamic security plugin and use an administrator of it",
                exception
            )
            {
                Fault = ChannelFault.BrokerUnreachable,
            };
        }
        catch (Exception exception) when (exception is MqttRefusedException or CredentialsException)
        {
            throw ConnectFault.Refused(exception, _administrator, _options);
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested && ConnectionTrouble.Is(exception))
        {
            throw ConnectFault.Unreachable(exception, _options);
        }
    }
}
