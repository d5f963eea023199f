using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using FlameEdge.Waiting;

namespace FlameEdge.Live.Notifying;

/// <summary>Makes one request to a secret address, and describes the result without that address.</summary>
internal sealed class HttpAttempt(string urlFile, GivenAddress? given, TimeProvider time)
{
    private const HttpStatusCode TooEarly = (HttpStatusCode)425;
    private static readonly TimeSpan s_longestAttempt = TimeSpan.FromSeconds(10);

    /// <summary>True if the server at an address may report a failure as Teams does.</summary>
    public Func<Uri, bool> IsTeams { get; init; } = static _ => false;

    /// <summary>What to do after a refusal.</summary>
    public string Advice { get; init; } = "check the address";

    /// <summary>Reads the address and sends a request. It throws only if it is cancelled.</summary>
    public async Task<WebhookOutcome> RunAsync(Func<Uri, HttpRequestMessage> requestTo, CancellationToken cancellationToken)
    {
        if (!WebhookAddress.TryRead(urlFile, given, out var address, out var fault))
        {
            return Passing(fault) with { Time = time.GetUtcNow() };
        }

        using var request = requestTo(address);
        var outcome = await TrySendAsync(address, request, cancellationToken);
        return outcome with { Time = time.GetUtcNow(), AddressMark = WebhookAddress.MarkOf(address) };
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

    private async Task<WebhookOutcome> TrySendAsync(Uri address, HttpRequestMessage request, CancellationToken cancellationToken)
    {
        using var deadline = new Deadline(s_longestAttempt, time, cancellationToken);
        try
        {
            return await SendAsync(address, request, deadline.Token);
        }
        catch (Exception error) when (error is HttpRequestException or IOException or OperationCanceledException or UriFormatException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return Passing(
                deadline.IsOver
                    ? string.Create(CultureInfo.InvariantCulture, $"{address.Host} has not responded in {s_longestAttempt.TotalSeconds} s")
                    : $"{address.Host} cannot be reached: {CauseOf(error)}"
            );
        }
    }

    private async Task<WebhookOutcome> SendAsync(Uri address, HttpRequestMessage request, CancellationToken cancellationToken)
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
        request.Headers.UserAgent.Add(new(new ProductHeaderValue("FlameEdge")));
        request.Headers.Authorization = WebhookAddress.LoginOf(address) is { } login ? new("Basic", login) : null;
        using var response = await client.SendAsync(request, cancellationToken);
        var code =
            response.IsSuccessStatusCode && IsTeams(address)
                ? await TeamsStatus.ReadAsync(response, cancellationToken)
                : response.StatusCode;
        return code is >= HttpStatusCode.OK and < HttpStatusCode.MultipleChoices
            ? new(true, $"{address.Host} has accepted the message")
            : await FailureOfAsync(code, response, address, cancellationToken);
    }

    private async Task<WebhookOutcome> FailureOfAsync(
        HttpStatusCode code,
        HttpResponseMessage response,
        Uri address,
        CancellationToken cancellationToken
    )
    {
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

        var reason = response.IsSuccessStatusCode ? string.Empty : await ReasonOfAsync(response, address, cancellationToken);
        var cause = reason.Length == 0 ? status : $"{status}: {reason}";
        return new(false, $"{address.Host} refuses the message ({cause}); {Advice}");
    }
}
