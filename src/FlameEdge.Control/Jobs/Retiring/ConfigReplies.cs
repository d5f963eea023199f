using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Listening;

namespace FlameEdge.Control.Jobs.Retiring;

/// <summary>Answers the question for a retired agent's configuration. The answer is a listing, which readers of the topic know.</summary>
internal sealed class ConfigReplies(ControllerParts parts, ControllerWork work)
{
    // Limits the rate of replies, because any client may ask.
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(200);
    private TimeSpan _next;

    /// <summary>Answers the oldest question whose agent's configuration is not being moved.</summary>
    public void Follow(Effects effects, Predicate<string> isSettled)
    {
        var roster = parts.Core.Roster;
        if (roster.Questions.Find(isSettled) is not { } agent)
        {
            return;
        }

        var now = parts.Inbox.Now.Own;
        if (now >= _next)
        {
            _next = now + s_pause;
            roster.Questions.Remove(agent);
            var answer = new RetiredConfig { Agent = agent, IsRetired = roster.Retired.Contains(agent) };
            var hash = roster.Configs.Find(agent)?.Hash;
            work.Start("the configuration of a retired gateway", token => ReplyAsync(answer, hash, token));
        }

        if (roster.Questions.Count > 0)
        {
            effects.Due(_next - now);
        }
    }

    private async Task ReplyAsync(RetiredConfig answer, string? hash, CancellationToken cancellationToken)
    {
        var message = hash is null ? null : await parts.State.BlobsOf(ContentEndpoint.Controller).ReadAsync(hash, cancellationToken);
        answer = answer with { Message = message is null ? null : Convert.ToBase64String(message) };
        await parts.Inbox.PostQuietAsync(now => ListingReplies.Post(parts, now.Own, answer), cancellationToken);
    }
}
