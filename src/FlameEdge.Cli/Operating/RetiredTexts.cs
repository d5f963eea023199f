using System.Buffers.Text;
using FlameEdge.Agent.Configuration;
using FlameEdge.Channels;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Fleet;

namespace FlameEdge.Cli.Operating;

/// <summary>Reads the configurations that the controller keeps for retired gateways.</summary>
internal sealed class RetiredTexts(OperatorSession session, bool isLost)
{
    private bool _isSilent;

    /// <summary>Why the last question has brought no text.</summary>
    public string WhyNone =>
        _isSilent
            ? $"controller '{session.Controller}', which keeps those of retired gateways, does not answer"
            : $"controller '{session.Controller}' keeps none";

    /// <summary>Finds out whether the controller can answer.</summary>
    public static async Task<RetiredTexts> OpenAsync(OperatorSession session, CancellationToken cancellationToken)
    {
        var topic = BulletinTopic.OfFleet(session.Controller, BulletinKind.Birth);
        var notices = await session.ReadAsync([topic, topic with { Kind = BulletinKind.Alive }], cancellationToken);
        return new(session, notices.GetValueOrDefault(topic) is not { Json.IsEmpty: false } || FleetReading.Lost(notices.Values).Any());
    }

    /// <inheritdoc cref="OperatorSession.AskForConfigAsync"/>
    public async Task<RetiredConfig?> AskAsync(string agent, bool? isRetired, CancellationToken cancellationToken)
    {
        var answer = isLost ? null : await session.AskForConfigAsync(agent, isRetired, cancellationToken);
        _isSilent = answer is null;
        return answer;
    }

    /// <summary>Returns the agent with the text that the controller keeps; null if it sends none.</summary>
    public async Task<PostedConfig?> FindAsync(PostedConfig agent, CancellationToken cancellationToken) =>
        TextOf(agent, await AskAsync(agent.Agent, isRetired: null, cancellationToken));

    /// <summary>Returns the agent with the text of an answer; null if it has none. The tool checks the signature itself.</summary>
    public PostedConfig? TextOf(PostedConfig agent, RetiredConfig? answer)
    {
        if (answer?.Message is not { } message || !Base64.IsValid(message))
        {
            return null;
        }

        var notice = session.Session.Board.Read(
            BulletinTopic.OfFleet(new(agent.Agent), BulletinKind.Config),
            Convert.FromBase64String(message)
        );
        return agent with { Json = ConfigStamp.With(notice.Json, null), Signature = notice.Signature, Hash = null, IsOutdated = false };
    }
}
