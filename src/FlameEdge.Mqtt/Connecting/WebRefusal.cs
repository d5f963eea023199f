using System.Globalization;
using System.Net.WebSockets;

namespace FlameEdge.Mqtt.Connecting;

/// <summary>
/// Explains an HTTP answer that did not open a WebSocket. Such an answer shows that the address and the firewall are right.
/// </summary>
internal static class WebRefusal
{
    private const int SwitchingProtocols = 101;
    private const string Upgrade = "that the proxy passes the headers Upgrade and Connection on";

    /// <summary>Returns the HTTP status and a remedy; null if the failure has another cause.</summary>
    public static string? Of(Exception failure)
    {
        for (var cause = failure; cause is not null; cause = cause.InnerException)
        {
            if (StatusOf(cause) is { } status)
            {
                return $"a web server or proxy there answers with the HTTP status {status}; {Remedy(status)}";
            }
        }

        return null;
    }

    /// <summary>True if a web server or proxy asks for a login.</summary>
    public static bool IsOfLogin(Exception? failure) =>
        failure is not null && (StatusOf(failure) is 401 or 403 or 407 || IsOfLogin(failure.InnerException));

    // The exception has the status only in its text, whose words differ in a program that is compiled ahead of time.
    private static int? StatusOf(Exception cause) =>
        cause switch
        {
            HttpRequestException { StatusCode: { } status } => (int)status,
            WebSocketException { WebSocketErrorCode: WebSocketError.NotAWebSocket } => cause
                .Message.Split(['\'', ',', ' '])
                .Select(static word =>
                    int.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var code) ? code : (int?)null
                )
                .FirstOrDefault(static number => number is >= 100 and < 600 and not SwitchingProtocols),
            _ => null,
        };

    private static string Remedy(int status) =>
        status switch
        {
            401 or 403 => "it asks for a login, and FlameEdge logs in only at the broker. Let the proxy pass this path without one",
            407 => "the proxy asks for a login. Put user and password into its address in HTTPS_PROXY or HTTP_PROXY",
            404 => "check the path in the broker's address, often /mqtt",
            >= 300 and < 400 => "it redirects to another address. Use that one, often with wss:// in place of ws://",
            >= 500 => $"check {Upgrade}, and that it reaches the broker's WebSocket listener",
            _ => $"check {Upgrade}, and the path in the broker's address",
        };
}
