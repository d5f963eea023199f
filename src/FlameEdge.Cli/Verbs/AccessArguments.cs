using System.CommandLine;
using System.CommandLine.Parsing;
using FlameEdge.Agent.Verbs;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Access;

namespace FlameEdge.Cli.Verbs;

/// <summary>
/// The options that name the broker product and its administrator. All verbs that change a running broker's rights share them.
/// </summary>
internal sealed class AccessArguments
{
    private readonly Option<string?> _product;
    private readonly Option<string?> _apply;
    private readonly Option<Uri?> _management = new("--management")
    {
        Description = "address of RabbitMQ's management plugin, for --apply: http://host:15672 or https://host:15671",
        HelpName = "URL",
        CustomParser = Web,
    };

    /// <param name="isProductRequired">True if the verb needs the product.</param>
    /// <param name="apply">The help text of <c>--apply</c>.</param>
    public AccessArguments(bool isProductRequired, string apply)
    {
        _product = new("--broker-type")
        {
            Description = "the broker's product, which decides the form of the rights",
            Required = isProductRequired,
        };
        _product.AcceptOnlyFromAmong([.. AccessWriters.All.Keys.Order(StringComparer.Ordinal)]);
        _apply = new("--apply") { Description = apply, HelpName = "NAME" };
    }

    public IEnumerable<Option> All => [_product, _apply, _management];

    /// <summary>Returns the broker product that <c>--broker-type</c> names.</summary>
    /// <exception cref="TopologyException">The option is missing.</exception>
    public string Product(ParseResult parsed) =>
        parsed.GetValue(_product)
        ?? throw new TopologyException(
            $"--broker-type is missing: name one of {string.Join(", ", AccessWriters.All.Keys.Order(StringComparer.Ordinal))}"
        );

    /// <summary>True if the command changes the rights of a running broker.</summary>
    public bool IsApplied(ParseResult parsed) => parsed.GetValue(_apply) is not null;

    /// <summary>Opens the rights of the running broker.</summary>
    /// <exception cref="TopologyException">No administrator or address is named, or the product keeps its rights in a file.</exception>
    public async Task<IAccessStore> OpenAsync(BrokerArguments broker, ParseResult parsed, CancellationToken cancellationToken)
    {
        var administrator = parsed.GetValue(_apply) ?? throw new TopologyException("--apply is missing: name the broker's administrator");
        return Product(parsed) switch
        {
            "mosquitto-dynsec" => await DynamicSecurityStore.ConnectAsync(
                ReadBroker(broker, parsed, "--apply"),
                administrator,
                cancellationToken
            ),
            "rabbitmq" => RabbitMqStore.Connect(ReadManagement(broker, parsed), administrator),
            var other => throw new TopologyException(
                $"--apply works with mosquitto-dynsec and rabbitmq; for {other} change the file: {AccessWriters.All[other].Advice}"
            ),
        };
    }

    /// <summary>The broker's address and credentials.</summary>
    /// <exception cref="TopologyException">No broker is named.</exception>
    public static MqttOptions ReadBroker(BrokerArguments broker, ParseResult parsed, string what) =>
        broker.IsGiven(parsed)
            ? broker.Read(parsed)
            : throw new TopologyException($"{what} needs the broker's address: --broker mqtts://host:port");

    private MqttOptions ReadManagement(BrokerArguments broker, ParseResult parsed) =>
        parsed.GetValue(_management) is { } address
            ? broker.Read(parsed, new([address]))
            : throw new TopologyException("--apply to RabbitMQ needs the address of its management plugin: --management http://host:15672");

    private static Uri? Web(ArgumentResult argument)
    {
        if (Uri.TryCreate(argument.Tokens[0].Value, UriKind.Absolute, out var address) && address.Scheme is "http" or "https")
        {
            return address;
        }

        argument.AddError(
            $"'{argument.Tokens[0].Value}' is not the address of a management plugin; write http://host:15672 or https://host:15671"
        );
        return null;
    }
}
