using System.Text;
using FlameEdge.Channels;
using FlameEdge.Live.Devices;
using FlameEdge.Live.People;

namespace FlameEdge.Live.Running;

/// <summary>Decides which requests an agent accepts at its sensors' broker, where more clients may write than at the fleet's.</summary>
internal static class SiteRules
{
    private const string OnlyThree = "the site's broker takes only acknowledge, pause and resume; send this to the fleet's broker";

    /// <summary>True for the command <c>ping</c>, which changes nothing. Tools need it if the fleet has a cluster.</summary>
    public static bool IsPing(LiveMessage request) =>
        request.Topic.Kind == LiveKind.Command && TextOf(request).StartsWith(RequestListener.Ping, StringComparison.Ordinal);

    /// <summary>Returns why a request from the site is refused; null if it is accepted.</summary>
    public static string? WhyNot(LiveMessage request) =>
        request switch
        {
            // A bridge delivers a retained message again after each cut.
            { IsRetained: true } => "the site's broker takes no retained request; delete it there, and send it without the retain flag",
            { Topic.Kind: LiveKind.Command } when IsPing(request) || IsAction(TextOf(request)) => null,
            _ => OnlyThree,
        };

    /// <summary>The text of a request, as far as the monitors read it.</summary>
    public static string TextOf(LiveMessage request) =>
        Encoding.UTF8.GetString(request.Payload.Span[..Math.Min(request.Payload.Length, RequestListener.LongestRequest)]);

    private static bool IsAction(string text) =>
        CommandText.WordsOf(SignedCommand.Read(text).Text) is ["acknowledge" or "pause" or "resume", ..];
}
