using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using FlameEdge.Waiting;

namespace FlameEdge.Live.Notifying;

/// <summary>Sends one message at a time with a POST. It reads the address again for each attempt.</summary>
/// <param name="settings">The file with the address, and the format.</param>
internal sealed class Webhook(WebhookSettings settings, TimeProvider time)
{
    /// <summary>The timeout of one attempt.</summary>
    public static readonly TimeSpan LongestAttempt = TimeSpan.FromSeconds(10);

    private const HttpStatusCode TooEarly = (HttpStatusCode)425;
    private static readonly string[] s_teamsDomains = [".api.powerplatform.com", ".logic.azure.com", ".webhook.office.com"];

    /// <summary>The format that the service at this address takes: one of <see cref="WebhookBody.Formats"/>.</summary>
    public static string FormatFor(Uri address) =>
        address.Host switch
        {
            var host when host.StartsWith("ntfy", StringComparison.Ordinal) => WebhookBody.Text,
            "hooks.slack.com" => WebhookBody.Slack,
            var host when Array.Exists(s_teamsDomains, domain => host.EndsWith(domain, StringComparison.Ordinal)) => WebhookBody.Teams,
            _ => WebhookBody.Json,
        };

    /// <summary>Sends a test message in the name of an agent, with one attempt.</summary>
    public Task<WebhookOutcome> TestAsync(string agent, CancellationToken cancellationToken) =>
        SendAsync(Notification.TestOf(agent, time.GetUtcNow()), cancellationToken);

    /// <summary>Makes one attempt. It throws only if it is cancelled.</summary>
    public async Task<WebhookOutcome> SendAsync(Notification message, CancellationToken cancellationToken)
    {
        var outcome = WebhookAddress.TryRead(settings.UrlFile, out var address, out var fault)
            ? await TryPostAsync(address, message, cancellationToken)
            : Passing(fault);
        return outcome with { Time = time.GetUtcNow() };
    }

    private static WebhookOutcome Passing(string text) => new(false, text) { IsPassing = true };

    // The texts of exceptions may quote the address, the response or a proxy's login.
    private static string CauseOf(Exception error) =>
        error switch
        {
            HttpRequestException { HttpRequestError: HttpRequestError.NameResolutionError } =>
                "its name is unknown; check the address and DNS",
            HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError } =>
                "TLS has failed; check its certificate, this gateway's date, and the package ca-certificates",
            HttpRequestException { HttpRequestError: HttpRequestError.ProxyTunnelError } => "the proxy refuses the connection",
            HttpRequestException { HttpRequestError: HttpRequestError.InvalidResponse } => "its response is not HTTP; check the port",
            { InnerException: SocketException socket } => $"the connection has failed ({socket.SocketErrorCode})",
            _ => "the connection has ended without a response",
        };

    private static async Task<string> ReasonOfAsync(HttpResponseMessage response, Uri address, CancellationToken cancellationToken)
    {
        try
        {
            return await RefusalText.ReadAsync(response.Content, address, cancellationToken);
        }
        catch (Exception error) when (error is IOException or OperationCanceledException)
        {
            // The response counts as a refusal even if its text does not arrive.
            return string.Empty;
        }
    }

    private async Task<WebhookOutcome> TryPostAsync(Uri address, Notification message, CancellationToken cancellationToken)
    {
        using var deadline = new Deadline(LongestAttempt, time, cancellationToken);
        try
        {
            return await PostAsync(address, message, deadline.Token);
        }
        catch (Exception error) when (error is HttpRequestException or IOException or OperationCanceledException or UriFormatException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return Passing(
                deadline.IsOver
                    ? string.Create(CultureInfo.InvariantCulture, $"{address.Host} has not responded in {LongestAttempt.TotalSeconds} s")
                    : $"{address.Host} cannot be reached: {CauseOf(error)}"
            );
        }
    }

    private async Task<WebhookOutcome> PostAsync(Uri address, Notification message, CancellationToken cancellationToken)
    {
        // With a propagator, .NET records the whole address in traces.
        using var handler = new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseCookies = false,
            UseProxy = !address.IsLoopback,
            ActivityHeadersPropagator = null,
        };
        using var client = new HttpMessageInvoker(handler, disposeHandler: false);
        using var request = new HttpRequestMessage(HttpMethod.Post, address);
        request.Content = WebhookBody.Of(settings.Format ?? FormatFor(address), message, time.GetUtcNow());
        request.Headers.UserAgent.Add(new(new ProductHeaderValue("FlameEdge")));
        request.Headers.Authorization = WebhookAddress.LoginOf(address) is { } login ? new("Basic", login) : null;
        using var response = await client.SendAsync(request, cancellationToken);
        return response.IsSuccessStatusCode
            ? new(true, $"{address.Host} has accepted the message")
            : await FailureOfAsync(response, address, cancellationToken);
    }

    private async Task<WebhookOutcome> FailureOfAsync(HttpResponseMessage response, Uri address, CancellationToken cancellationToken)
    {
        var code = response.StatusCode;
        var status = string.Create(CultureInfo.InvariantCulture, $"status {(int)code}");
        if (code is >= HttpStatusCode.InternalServerError or HttpStatusCode.RequestTimeout or HttpStatusCode.TooManyRequests or TooEarly)
        {
            // A date is compared with the server's own clock, because the gateway's clock may be wrong.
            var asked = response.Headers.RetryAfter;
            var pause = asked?.Delta ?? (asked?.Date - (response.Headers.Date ?? time.GetUtcNow()));
            return Passing($"{address.Host} cannot take the message at present ({status})") with { RetryAfter = pause };
        }

        if (code < HttpStatusCode.BadRequest)
        {
            return new(false, $"{address.Host} redirects ({status}), which is not followed; write the final address into the file");
        }

        var reason = await ReasonOfAsync(response, address, cancellationToken);
        var cause = reason.Length == 0 ? status : $"{status}: {reason}";
        return new(false, $"{address.Host} refuses the message ({cause}); check the address and the format");
    }
}
