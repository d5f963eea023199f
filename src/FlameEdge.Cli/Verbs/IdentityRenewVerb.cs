using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Channels;
using FlameEdge.Cli.Operating;
using FlameEdge.Cli.Securing;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Fleet;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Mqtt.Renewal;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>identity renew</c>: renews the certificates in the fleet's folder, and answers the requests at the broker.</summary>
internal static class IdentityRenewVerb
{
    public static Command Create(Option<string> folder)
    {
        var verb = new Command("renew", "Answer the waiting requests for certificates, and renew those of the broker and of operators.")
        {
            folder,
        };
        var asking = new OperatorArguments(verb, isBrokerRequired: false, hasFormat: false);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                var path = parsed.GetRequiredValue(folder);
                var output = parsed.InvocationConfiguration.Output;
                var authority = new RenewalAuthority(path, TimeProvider.System);

                // Renew the folder first, because the operator's own certificate may have expired.
                new FolderRenewal(path, TimeProvider.System).Run(output);
                if (!asking.HasBroker(parsed))
                {
                    await output.WriteLineAsync(
                        "no requests are answered: name the broker, as in --config fleet/operator/flame-edge.json",
                        CancellationToken.None
                    );
                    return ExitCode.Ok;
                }

                await using var session = await asking.ConnectAsync(parsed, cancellationToken);
                var board = new CertificateBoard(session.Session);
                var names = PrivateAuthority.Open(path, TimeProvider.System).List().Select(identity => identity.Name).ToHashSet();
                await board.ReadAsync(names, asking.Timeout(parsed), cancellationToken);
                await AnswerAsync(session, board, authority, output, cancellationToken);
                return ExitCode.Ok;
            }
        );
        return verb;
    }

    private static async Task AnswerAsync(
        OperatorSession session,
        CertificateBoard board,
        RenewalAuthority authority,
        TextWriter output,
        CancellationToken cancellationToken
    )
    {
        var members = board.Members;
        var waiting = members.Where(member => member.IsAsking).ToList();
        await output.WriteLineAsync(
            $"members that report their certificate: {members.Count}; members that ask for a new one: {waiting.Count}",
            CancellationToken.None
        );
        if (waiting.Count == 0)
        {
            return;
        }

        // Read the controller's configuration, because 'fleet forget' without --folder records a retired gateway only there.
        var topic = BulletinTopic.OfFleet(session.Controller, BulletinKind.Config);
        var config = ControllerConfigs.Of(session, await session.ReadAsync([topic], cancellationToken), topic);
        foreach (var member in waiting)
        {
            if (authority.Answer(member.Name, member.Request.Span, IsRetired(config, member.Name)) is { } answer)
            {
                await board.SendAsync(member.Name, answer, cancellationToken);
                await output.WriteLineAsync(
                    $"{member.Name}: {(answer.Refusal is { } reason ? $"refused: {reason}" : "renewed")}",
                    CancellationToken.None
                );
            }
        }
    }

    private static bool IsRetired(ControllerConfig config, string name) =>
        config.Forgotten?.ContainsKey(name) == true ? config.Forgotten[name] : config.Replaced?.ContainsKey(name) == true;
}
