using System.Text;
using System.Text.RegularExpressions;

namespace FlameEdge.Mqtt.Access;

/// <summary>
/// Writes RabbitMQ's topic permissions as a <c>rabbitmqctl</c> script. Each user gets one regular expression for writing and one for
/// reading.
/// </summary>
internal sealed partial class RabbitMqAccess : IAccessWriter
{
    /// <summary>The exchange to which the MQTT plugin publishes.</summary>
    internal const string Exchange = "amq.topic";

    // With mqtt.sparkplug, the routing key has three underscores in place of the dot.
    private const string SparkplugKeys = "spBv1[._]{1,3}0";

    public string Product => "rabbitmq";

    public string Advice =>
        "run it with sh where rabbitmqctl reaches the node, or let --apply do the same over its management plugin; "
        + "it may be done again, and connected clients may keep former rights until they reconnect";

    public string Write(AccessList list)
    {
        var text = new StringBuilder(
            "#!/bin/sh\n# FlameEdge: what is not listed is forbidden. "
                + "A user is its certificate's common name (mqtt.ssl_cert_login, ssl_cert_login_from = common_name).\nset -e\n"
        );
        foreach (var user in list.Users)
        {
            text.Append(
                $"\nrabbitmqctl -q add_user {user.User} \"$(head -c 32 /dev/urandom | sha256sum | cut -c1-64)\" 2>/dev/null && "
                    + $"rabbitmqctl -q clear_password {user.User} || true\n"
            );
            var (configure, use) = OwnQueues(user.User);
            text.Append($"rabbitmqctl -q set_permissions {user.User} '{configure}' '{use}' '{use}'\n");
            text.Append($"rabbitmqctl -q set_topic_permissions {user.User} {Exchange} {Quoted(user.Write)} {Quoted(user.Read)}\n");
        }

        return text.ToString();
    }

    /// <summary>
    /// The patterns for a user's subscription queues, which are named after the client id. The id is the user's name, optionally followed
    /// by an underscore and more. No name contains an underscore.
    /// </summary>
    internal static (string Configure, string Use) OwnQueues(string user)
    {
        var queues = $"mqtt-subscription-{user}(_[a-z0-9]+)?qos[01]";
        return ($"^{queues}$", $"^(amq\\.topic|{queues})$");
    }

    /// <summary>
    /// Builds one regular expression over routing keys, in which each level is a word. A subscription's wildcards reach the broker as
    /// <c>*</c> and <c>#</c>; <c>*</c> is allowed wherever any word is.
    /// </summary>
    internal static string Expression(IEnumerable<string> filters) => $"^({string.Join('|', filters.Select(Part))})$";

    /// <summary>
    /// Recovers the filters from a result of <see cref="Expression"/>. For any other expression, it returns the parts unchanged.
    /// </summary>
    internal static IReadOnlyList<string> Filters(string expression) =>
        expression.StartsWith("^(", StringComparison.Ordinal)
        && expression.EndsWith(")$", StringComparison.Ordinal)
        && expression.Length > 4
            ? [.. Alternatives().Split(expression[2..^2]).Select(Filter)]
        : expression is "^()$" or "" ? []
        : [expression];

    private static string Quoted(IEnumerable<string> filters) => $"'{Expression(filters).Replace("'", @"'\''", StringComparison.Ordinal)}'";

    private static string Filter(string part) =>
        string.Join(
            '/',
            part.Split("\\.")
                .Select(level =>
                    level switch
                    {
                        "[^.#]+" => "+",
                        ".*" => "#",
                        SparkplugKeys => DottedTopics.Sparkplug,
                        _ => Unescaped().Replace(level, "${character}"),
                    }
                )
        );

    /// <summary>Matches an unescaped <c>|</c>, which separates two filters.</summary>
    [GeneratedRegex(@"(?<!\\)\|", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Alternatives();

    [GeneratedRegex(@"\\(?<character>.)", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Unescaped();

    private static string Part(string filter) =>
        string.Join(
            "\\.",
            filter
                .Split('/')
                .Select(level =>
                    level switch
                    {
                        "+" => "[^.#]+",
                        "#" => ".*",
                        DottedTopics.Sparkplug => SparkplugKeys,
                        _ => Regex.Escape(level),
                    }
                )
        );
}
