using FlameEdge.Diagnostics;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt.Renewal;

/// <summary>Runs in a controller. It measures the fleet's certificates, and answers renewal requests if it has the authority.</summary>
/// <param name="session">The controller's connection.</param>
/// <param name="authority">The certificate authority; null if only the operator has it.</param>
/// <param name="isRetired">Asks the controller whether a member was retired.</param>
internal sealed partial class FleetRenewals(
    MqttSession session,
    RenewalAuthority? authority,
    Func<string, CancellationToken, Task<bool>> isRetired
)
{
    // Members repeat their requests. The last answer to each is logged once.
    private readonly Dictionary<string, CertificateAnswer> _logged = new(StringComparer.Ordinal);
    private readonly CertificateBoard _board = new(session);
    private readonly ILogger _logger = session.Loggers.CreateLogger<FleetRenewals>();

    /// <summary>Runs until cancelled, or until the broker refuses the subscription or an answer.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        using var metrics = new CertificateMetrics(_board, session.Time);
        try
        {
            await _board.WatchAsync(AnswerAsync, cancellationToken);
        }
        catch (ChannelException exception)
        {
            LogBlind(exception.Message);
        }
    }

    private async Task AnswerAsync(MemberCertificate member, CancellationToken cancellationToken)
    {
        var retired = await isRetired(member.Name, cancellationToken);
        if (retired)
        {
            _board.Forget(member.Name);
        }

        if (authority?.Answer(member.Name, member.Request.Span, retired) is not { } answer)
        {
            return;
        }

        if (_logged.GetValueOrDefault(member.Name) != answer)
        {
            _logged[member.Name] = answer;
            if (answer.Refusal is { } reason)
            {
                LogRefused(member.Name, reason);
            }
            else
            {
                LogRenewed(member.Name);
            }
        }

        await _board.SendAsync(member.Name, answer, cancellationToken);
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "{Member} gets a new certificate.")]
    private partial void LogRenewed(string member);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Member} gets no new certificate: {Reason}.")]
    private partial void LogRefused(string member, string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Certificates are not watched or renewed: {Cause}. Write the rights again.")]
    private partial void LogBlind(string cause);
}
