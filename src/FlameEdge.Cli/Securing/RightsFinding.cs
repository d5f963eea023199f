using FlameEdge.Agent;
using FlameEdge.Cli.Operating;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Access;

namespace FlameEdge.Cli.Securing;

/// <summary>The line of <c>doctor</c> that shows whether the broker's rights are in force.</summary>
internal static class RightsFinding
{
    private const string What = "forbidden write";

    public static async Task<Finding> OfAsync(MqttSession session, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var topic = RightsProbe.Topic(session.Options.Prefix);
        return await RightsProbe.IsRefusedAsync(session, timeout, cancellationToken) switch
        {
            true => new(true, What, $"the broker refuses a message on {topic}, as it must"),
            null => Note("the test had no result; it needs a second connection and an operator's rights (--name)"),
            false when session.Options is { CertificateFile: null, PasswordFile: null } => Note(
                "the broker asks for no login, so every client can command the fleet; docs/security.md shows how to secure it"
            ),
            false => new(
                false,
                What,
                $"the broker delivers a message on {topic}: it does not check rights, or this user may write everything. "
                    + "Look for an error about the rights file in the broker's log, and write the rights with `flame-edge topology acl`",
                ExitCode.BrokerUnreachable
            ),
        };
    }

    private static Finding Note(string text) => new(true, What, text) { IsNote = true };
}
